/**
 * Divides restores, imports, exports and base scans among the nodes of a cluster, on top of {@link
 * dev.partita.engine.parts}. Each part has a record in the system table, which only the job's
 * coordinator writes.
 *
 * <p>Invariants: a job gets a plan only before its first checkpoint, and only in a format that has
 * parts. Other jobs run as one part on their coordinator, and store what older nodes read.
 */
@Internal
@NullMarked
package dev.partita.backup.parts;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
