package dev.partita.engine.group;

import dev.partita.base.Bytes;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.KeyValueStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The unfinished transactions of a group as of the last applied entry of its log. Only the writer
 * changes them, after an entry is applied and before it is answered; any thread may read.
 */
final class TransactionState {
  final Map<TransactionId, PreparedTransaction> held = new ConcurrentHashMap<>();

  /** Which transaction holds an item. */
  final Map<Bytes, TransactionId> locks = new ConcurrentHashMap<>();

  /** Which transaction has claimed a token, in the ledger group. */
  final Map<Bytes, TransactionId> claims = new ConcurrentHashMap<>();

  final Map<TransactionId, LedgerDecision> decisions = new ConcurrentHashMap<>();

  /** About the memory that {@link #held} takes. */
  long heldBytes;

  /** All that expired before this key is deleted: the next sweep starts here. */
  byte[] sweptBefore = TransactionKeys.expiryStart(0);

  /** Reads what is stored; locks the items of prepared transactions. */
  void load(KeyValueStore store) {
    try (Cursor cursor =
        store.cursor(
            ColumnFamily.TRANSACTIONS,
            TransactionKeys.preparedStart(),
            TransactionKeys.preparedEnd(),
            Direction.FORWARD)) {
      for (; cursor.isValid(); cursor.next()) {
        PreparedTransaction transaction =
            PreparedTransaction.decode(
                cursor.key(),
                cursor.value(),
                key -> StoredItem.read(key, store.get(ColumnFamily.ITEMS, key)));
        held.put(transaction.id(), transaction);
        heldBytes += transaction.memoryBytes();
        for (PreparedItem item : transaction.items()) {
          locks.put(Bytes.wrap(item.key()), transaction.id());
        }
      }
    }
    try (Cursor cursor =
        store.cursor(
            ColumnFamily.TRANSACTIONS,
            TransactionKeys.decisionsStart(),
            TransactionKeys.decisionsEnd(),
            Direction.FORWARD)) {
      for (; cursor.isValid(); cursor.next()) {
        byte[] key = cursor.key();
        decisions.put(TransactionKeys.id(key), LedgerDecision.decode(key, cursor.value()));
      }
    }
  }

  List<PendingTransaction> pending() {
    return held.values().stream()
        .map(each -> new PendingTransaction(each.id(), each.ledger()))
        .toList();
  }

  List<CommittedTransaction> committed() {
    List<CommittedTransaction> committed = new ArrayList<>();
    decisions.forEach((id, decision) -> {
      if (decision instanceof LedgerDecision.Committed(long time, var participants)) {
        committed.add(new CommittedTransaction(id, time, participants));
      }
    });
    return committed;
  }

  boolean isLocked(byte[] key) {
    return !locks.isEmpty() && locks.containsKey(Bytes.wrap(key));
  }
}
