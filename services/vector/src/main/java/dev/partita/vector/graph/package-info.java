/** Keeps a graph for each large vector index in each replica of this node. */
@Internal
@NullMarked
package dev.partita.vector.graph;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
