/** Measures SearchVectors on Fashion-MNIST, beside an exact scan and pgvector. */
@Internal
@NullMarked
package dev.partita.bench.vectors;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
