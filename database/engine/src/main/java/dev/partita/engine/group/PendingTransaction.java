package dev.partita.engine.group;

/**
 * A transaction that holds items of a group.
 *
 * @param ledger the group that knows whether it is committed
 */
public record PendingTransaction(TransactionId id, ReplicationGroupId ledger) {}
