package dev.partita.storage.rocksdb;

import dev.partita.storage.WriteSet;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Converts write sets to RocksDB's write batches. */
final class WriteBatches {
  /** The offset of the number of operations in RocksDB's write batch, as in a write set. */
  private static final int BATCH_COUNT_OFFSET = 8;

  private WriteBatches() {}

  /**
   * RocksDB's format of a write batch: 8 bytes of sequence number, 4 of count, and the records,
   * which a write set has ready. RocksDB takes it in one native call, and no operation is encoded
   * twice.
   */
  static byte[] of(WriteSet first, WriteSet second) {
    byte[] batch = new byte[first.byteSize() + second.byteSize() - WriteSet.HEADER_BYTES];
    ByteBuffer.wrap(batch)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(BATCH_COUNT_OFFSET, first.operationCount() + second.operationCount());
    first.copyRecords(batch, WriteSet.HEADER_BYTES);
    second.copyRecords(batch, first.byteSize());
    return batch;
  }
}
