/**
 * The state of the network between the nodes of a cluster. Each node probes both ports of every
 * other node and shares the result, so leaders, readiness and the status can take a partial
 * partition into account. {@link dev.partita.server.cluster.links.Links} is the entry point.
 *
 * <p>Nothing here is stored, and the safety of a group never depends on it.
 */
@Internal
@NullMarked
package dev.partita.server.cluster.links;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
