/** {@code partita migrate}: the options and the output. The module migrate does the work. */
@Internal
@NullMarked
package dev.partita.cli.migrate;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
