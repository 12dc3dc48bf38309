package dev.partita.server.migration;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.StoreReader;
import dev.partita.storage.WritableStore;
import dev.partita.storage.WriteSet;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import dev.partita.storage.format.KeyRange;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;

/** Rewrites records of a store that no replication log has open, in batches of limited size. */
final class RecordRewriter {
  private static final int BATCH_BYTES = 1 << 20;
  private static final long RECORDS_PER_REPORT = 500_000;

  private final WritableStore store;
  private final Consumer<String> progress;
  private WriteSet batch = new WriteSet();
  private long records;

  RecordRewriter(WritableStore store, Consumer<String> progress) {
    this.store = store;
    this.progress = progress;
  }

  /**
   * Replaces the value of each record whose key begins with {@code kind}.
   *
   * @param convert from key and old value to the new value
   */
  void rewrite(ColumnFamily family, byte kind, BinaryOperator<byte[]> convert) {
    rewriteFrom(store, family, kind, convert);
  }

  /** Like {@link #rewrite}, with the records of another store. */
  void rewriteFrom(
      StoreReader source, ColumnFamily family, byte kind, BinaryOperator<byte[]> convert) {
    byte[] prefix = {kind};
    try (Cursor cursor =
        source.cursor(family, prefix, KeyRange.prefixEnd(prefix), Direction.FORWARD)) {
      for (; cursor.isValid(); cursor.next()) {
        byte[] key = cursor.key();
        put(family, key, convert.apply(key, cursor.value()));
        if (++records % RECORDS_PER_REPORT == 0) {
          progress.accept(records + " records converted");
        }
      }
    }
  }

  void put(ColumnFamily family, byte[] key, byte[] value) {
    batch.put(family, key, value);
    if (batch.byteSize() >= BATCH_BYTES) {
      writeBatch();
    }
  }

  /** Makes all changes durable and returns the number of rewritten records. */
  long finish() {
    writeBatch();
    store.flush();
    return records;
  }

  private void writeBatch() {
    if (!batch.isEmpty()) {
      store.write(batch, new WriteSet());
      batch = new WriteSet();
    }
  }

  /** Copies the fields with these numbers, none of which may be repeated. */
  static FieldWriter copy(FieldReader source, int... numbers) {
    FieldWriter target = new FieldWriter();
    for (int number : numbers) {
      if (source.has(number)) {
        target.bytes(number, source.bytes(number));
      }
    }
    return target;
  }
}
