/**
 * How nodes prove who they are: mutual TLS, and what their certificates have to say.
 *
 * <p>Called by {@code peer}, which protects its connections with {@link
 * dev.partita.peer.certificate.MutualTls}. Certificates are made in {@code peer.authority}.
 */
@NullMarked
package dev.partita.peer.certificate;

import org.jspecify.annotations.NullMarked;
