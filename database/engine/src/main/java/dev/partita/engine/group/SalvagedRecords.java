package dev.partita.engine.group;

import dev.partita.base.Bytes;
import dev.partita.base.InvariantBrokenException;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.WriteSetVisitor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The records of a damaged group that show what its items are: the partitions that it had, and its
 * parts of transactions that may be committed and not yet written. Takes the records one by one, as
 * they are found; what cannot be read is left out and counted.
 */
public final class SalvagedRecords implements WriteSetVisitor {
  private final Map<Bytes, byte[]> descriptors = new TreeMap<>();
  private final Map<Bytes, byte[]> prepared = new TreeMap<>();
  private final Map<Bytes, byte[]> decisions = new TreeMap<>();
  private int damagedCount;

  /**
   * The write of a transaction to an item.
   *
   * @param item null if it is deleted
   */
  public record PreparedWrite(byte[] key, @Nullable StoredItem item) {}

  @Override
  public void put(ColumnFamily family, byte[] key, byte[] value) {
    Map<Bytes, byte[]> records = records(family, key);
    if (records != null) {
      records.put(Bytes.wrap(key), value);
    }
  }

  @Override
  public void delete(ColumnFamily family, byte[] key) {
    Map<Bytes, byte[]> records = records(family, key);
    if (records != null) {
      records.remove(Bytes.wrap(key));
    }
  }

  /** The records that are read here are only deleted one by one. */
  @Override
  public void deleteRange(ColumnFamily family, byte[] startInclusive, byte[] endExclusive) {}

  private @Nullable Map<Bytes, byte[]> records(ColumnFamily family, byte[] key) {
    if (key.length == 0) {
      return null;
    }
    return switch (family) {
      case META -> GroupKeys.allDescriptors().contains(key) ? descriptors : null;
      case TRANSACTIONS -> {
        if (key[0] == TransactionKeys.preparedStart()[0]) {
          yield prepared;
        }
        yield TransactionKeys.isDecision(key) ? decisions : null;
      }
      case ITEMS, LOCAL_INDEX_ROWS, CHANGES, EXPIRY -> null;
    };
  }

  /** The partitions of the group. */
  public List<PartitionDescriptor> partitions() {
    List<PartitionDescriptor> partitions = new ArrayList<>();
    for (byte[] record : descriptors.values()) {
      try {
        partitions.add(PartitionDescriptor.decode(record));
      } catch (InvariantBrokenException damage) {
        damagedCount++;
      }
    }
    return partitions;
  }

  /** The transactions that this group has recorded as committed. */
  public Set<TransactionId> committed() {
    Set<TransactionId> committed = new HashSet<>();
    decisions.forEach((key, record) -> {
      try {
        if (LedgerDecision.decode(key.array(), record) instanceof LedgerDecision.Committed) {
          committed.add(TransactionKeys.id(key.array()));
        }
      } catch (InvariantBrokenException damage) {
        damagedCount++;
      }
    });
    return committed;
  }

  /** The writes of {@code committed} transactions to this group's items that are still missing. */
  public List<PreparedWrite> unfinished(Set<TransactionId> committed) {
    List<PreparedWrite> writes = new ArrayList<>();
    prepared.forEach((key, record) -> {
      if (committed.contains(TransactionKeys.id(key.array()))) {
        try {
          for (PreparedItem item :
              PreparedTransaction.decode(key.array(), record, _ -> null).items()) {
            if (item.changes()) {
              writes.add(new PreparedWrite(item.key(), item.after()));
            }
          }
        } catch (InvariantBrokenException damage) {
          damagedCount++;
        }
      }
    });
    return writes;
  }

  /** How many records could not be read so far. */
  public int damagedCount() {
    return damagedCount;
  }
}
