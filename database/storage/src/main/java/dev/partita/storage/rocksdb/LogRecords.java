package dev.partita.storage.rocksdb;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The readable records of a log, in order. Skips anything unreadable between them. */
final class LogRecords implements AutoCloseable {
  private final LogFile file;
  private final ByteArrayOutputStream record = new ByteArrayOutputStream();
  private long block;
  private int offset;

  /** Whether the beginning of a record has been read. */
  private boolean isInside;

  /** Whether unreadable bytes were skipped since the last record. */
  private boolean isBehindDamage;

  private int damageCount;
  private boolean isEndDamaged;

  LogRecords(Path path) throws IOException {
    file = new LogFile(path);
  }

  /** The next record; null at the end. */
  byte @Nullable [] next() throws IOException {
    for (; block < file.blockCount(); block++, offset = 0) {
      int length = file.readBlock(block);
      while (length - offset >= LogFile.HEADER_BYTES) {
        if (!file.isFragment(offset)) {
          isEndDamaged = isBehindDamage ? isEndDamaged : file.isCertainlyDamaged(offset);
          isBehindDamage = true;
          isInside = false;
          offset++;
        } else if (takeFragment()) {
          damageCount += isBehindDamage ? 1 : 0;
          isBehindDamage = false;
          isEndDamaged = false;
          return record.toByteArray();
        }
      }
    }
    return null;
  }

  /** Adds the fragment to the current record; true if the record is complete. */
  private boolean takeFragment() {
    int type = file.type(offset);
    int length = file.length(offset);
    if (type > LogFile.LAST) {
      offset += LogFile.HEADER_BYTES + length; // RocksDB's own information about the log
      return false;
    }
    boolean begins = type == LogFile.FULL || type == LogFile.FIRST;
    boolean ends = type == LogFile.FULL || type == LogFile.LAST;
    if (begins) {
      isBehindDamage |= isInside;
      record.reset();
    } else {
      isBehindDamage |= !isInside;
    }
    boolean isPart = begins || isInside;
    if (isPart) {
      byte[] payload = new byte[length];
      file.copyPayload(offset, payload, 0, length);
      record.writeBytes(payload);
    }
    isInside = isPart && !ends;
    offset += LogFile.HEADER_BYTES + length;
    return isPart && ends;
  }

  /** How often there was damage before a record that could be read. */
  int damageCount() {
    return damageCount;
  }

  /** Whether there is damage after the last record, and not just a torn write. */
  boolean isEndDamaged() {
    return isEndDamaged;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
