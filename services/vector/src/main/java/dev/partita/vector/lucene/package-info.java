/** An HNSW graph of quantized vectors, stored by Apache Lucene. No other package imports Lucene. */
@Internal
@NullMarked
package dev.partita.vector.lucene;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
