/** How the HTTP server and the DAX listener drive their sockets. */
@Internal
@NullMarked
package dev.partita.http.socket;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
