/** The benchmark of {@code partita migrate}. */
@Internal
@NullMarked
package dev.partita.bench.migration;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
