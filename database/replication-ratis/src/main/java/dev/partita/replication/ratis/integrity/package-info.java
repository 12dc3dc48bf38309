/**
 * Verifies the files of a replica before Ratis reads them, and quarantines those that fail.
 *
 * <p>Invariant: a replica that passes {@link dev.partita.replication.ratis.integrity.LogCheck} has
 * every entry and vote that its {@link dev.partita.replication.ratis.integrity.ReplicaRecord}
 * lists. The files of one that fails are not modified.
 */
@NullMarked
package dev.partita.replication.ratis.integrity;

import org.jspecify.annotations.NullMarked;
