package dev.partita.engine.feed;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.partita.engine.group.Images;
import dev.partita.engine.group.ItemWrite;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.group.TransactionCommand;
import dev.partita.engine.group.TransactionId;
import dev.partita.engine.group.TransactionItem;
import dev.partita.engine.metadata.TableDescriptor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A transaction over the two groups of a region, one step at a time. */
final class SimulatedTransaction {
  private final MemoryRegion region;
  private final TransactionId id;
  private final int ledgerKey;
  private final int otherKey;
  private final ReplicationGroupId ledger;
  private final ReplicationGroupId other;
  private long preparedTime;
  private Outcome.@Nullable TransactionDecided decision;

  /** The keys must lie in different groups. */
  SimulatedTransaction(MemoryRegion region, long number, int ledgerKey, int otherKey) {
    this.region = region;
    this.id = new TransactionId(1, number);
    this.ledgerKey = ledgerKey;
    this.otherKey = otherKey;
    this.ledger = group(ledgerKey);
    this.other = group(otherKey);
  }

  void prepare(int key, ItemWrite write) {
    TableDescriptor table = region.table();
    TransactionItem item =
        new TransactionItem(
            region.placement(key).partition(),
            table.tableId(),
            table.schemaVersion(),
            region.storageKey(key),
            write,
            Images.NONE);
    Outcome outcome =
        region.submit(
            group(key),
            callback ->
                new TransactionCommand.PrepareTransaction(
                    id, ledger, key == ledgerKey, List.of(item), null, 1, callback));
    long time = assertInstanceOf(Outcome.TransactionPrepared.class, outcome).time();
    preparedTime = Math.max(preparedTime, time);
  }

  private ReplicationGroupId group(int key) {
    return region.placement(key).group();
  }

  /** The key that the next step writes if the transaction commits. */
  int nextKey() {
    return decision == null ? ledgerKey : otherKey;
  }

  boolean isDecided() {
    return decision != null;
  }

  /** Commits, or then finishes. Returns false if a restart of the ledger has cancelled it. */
  boolean step() {
    if (decision == null) {
      Outcome outcome =
          region.submit(
              ledger,
              callback ->
                  new TransactionCommand.CommitTransaction(
                      id, List.of(other), preparedTime, List.of(), callback));
      decision = assertInstanceOf(Outcome.TransactionDecided.class, outcome);
    } else {
      long time = decision.time();
      region.submit(
          other, callback -> new TransactionCommand.FinishTransaction(id, time, callback));
    }
    return decision.committed();
  }
}
