/** Items as JSON text: slicing, comparing and masking. */
@Internal
@NullMarked
package dev.partita.migrate.item;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
