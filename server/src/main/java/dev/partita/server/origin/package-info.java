/** Protects the admin API and the identity commands from foreign web pages. */
@NullMarked
package dev.partita.server.origin;

import org.jspecify.annotations.NullMarked;
