/**
 * Links between regions: requests and responses of bytes, between the regions of one process or
 * over mutual TLS. The control plane and the replicator of global tables use {@link
 * dev.partita.global.link.RegionLinks} and cannot tell the two set-ups apart.
 *
 * <p>A link stores nothing and retries nothing that may have arrived. Messages can be lost, delayed
 * and reordered, so every message must be safe to repeat.
 */
@NullMarked
package dev.partita.global.link;

import org.jspecify.annotations.NullMarked;
