/** The commands that show the requests of a server with {@code --inspect}, and advice. */
@Internal
@NullMarked
package dev.partita.cli.inspect;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
