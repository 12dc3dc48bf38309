/**
 * TLS for clients, shared by the HTTP server and the DAX endpoint. Start at {@link
 * dev.partita.http.tls.ServerTls}.
 *
 * <p>Invariants: a certificate is used only if it is valid now and matches its key; new files
 * affect only new connections; a server without TLS loads nothing from this package.
 */
@NullMarked
package dev.partita.http.tls;

import org.jspecify.annotations.NullMarked;
