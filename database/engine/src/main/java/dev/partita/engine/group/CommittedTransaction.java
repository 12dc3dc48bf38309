package dev.partita.engine.group;

import java.util.List;

/**
 * A transaction over several groups that its ledger group has committed.
 *
 * @param time of the commit, group time
 * @param participants the groups that have to finish it
 */
public record CommittedTransaction(
    TransactionId id, long time, List<ReplicationGroupId> participants) {}
