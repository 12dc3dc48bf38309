/** MongoDB as a peer of the comparison: the few commands of its wire protocol that this needs. */
@Internal
@NullMarked
package dev.partita.bench.mongo;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
