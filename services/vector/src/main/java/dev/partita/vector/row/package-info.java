/** Filters and scores of the rows of a vector index. */
@Internal
@NullMarked
package dev.partita.vector.row;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
