package dev.partita.engine.salvage;

import dev.partita.engine.group.GroupCommand;
import dev.partita.engine.group.Groups;
import dev.partita.engine.group.ItemWrite;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.StoredItem;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.storage.StorageException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Writes items into the groups of a new node, in order, as fast as they take them. For one thread.
 */
final class ItemImport {
  /** What may wait for the groups. */
  private static final int WAITING_BYTES_MAX = 16 << 20;

  private static final int OVERHEAD_BYTES = 256;
  private static final long WAIT_SECONDS_MAX = 600;

  private final Groups groups;
  private final Semaphore room = new Semaphore(WAITING_BYTES_MAX);
  private final AtomicReference<@Nullable Outcome> failure = new AtomicReference<>();

  /** Into the data groups of a node, group 1 first. */
  ItemImport(Groups groups) {
    this.groups = groups;
  }

  /**
   * Puts or deletes an item. Waits while too much is on its way.
   *
   * @param item null to delete
   * @throws StorageException if an earlier write was not done, or this one must wait too long
   */
  void write(TableDescriptor table, byte[] key, @Nullable StoredItem item) {
    PartitionPlacement placement = table.partitionMap().placement(key);
    ItemWrite write =
        item == null ? new ItemWrite.Delete(null) : new ItemWrite.Put(item.item(), null);
    int bytes = OVERHEAD_BYTES + key.length + (item == null ? 0 : item.item().encoded().length);
    take(bytes);
    groups
        .find(placement.group())
        .submit(
            new GroupCommand.WriteItem(
                placement.partition(),
                table.tableId(),
                table.schemaVersion(),
                key,
                write,
                bytes,
                outcome -> {
                  if (!(outcome instanceof Outcome.Applied)) {
                    failure.compareAndSet(null, outcome);
                  }
                  room.release(bytes);
                }));
  }

  /** Waits until everything is written. */
  void finish() {
    take(WAITING_BYTES_MAX);
    room.release(WAITING_BYTES_MAX);
  }

  private void take(int bytes) {
    try {
      if (!room.tryAcquire(bytes, WAIT_SECONDS_MAX, TimeUnit.SECONDS)) {
        throw new StorageException("the new data directory takes no writes", null);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new StorageException("interrupted", interrupted);
    }
    Outcome failed = failure.get();
    if (failed != null) {
      throw new StorageException(
          "an item could not be written to the new data directory: "
              + (failed instanceof Outcome.Unavailable(String reason) ? reason : failed),
          null);
    }
  }
}
