/**
 * SearchVectors: checks a request, asks the groups that hold the index and merges their matches.
 */
@Internal
@NullMarked
package dev.partita.vector;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
