package dev.partita.storage.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extends the write-ahead log with zeros, which the next writes overwrite. Their syncs then change
 * neither the file's size nor its extents, and need no commit of the file system's journal.
 *
 * <p>RocksDB writes at its own offset, and this class only appends, so it cannot overwrite a
 * record. RocksDB's recycling of logs would save the same, but leaves old records at a log's end,
 * where {@link LogFileCheck} could not tell them from damage. Confined to the thread that writes.
 */
final class LogPadding {
  static final int STEP_BYTES = 256 << 10;

  /** For larger writes, the zeros would cost about as many bytes as the journal. */
  static final int WRITE_BYTES_MAX = 4 << 10;

  private static final Logger LOGGER = LoggerFactory.getLogger(LogPadding.class);
  private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(STEP_BYTES);

  private final Path directory;

  /** An estimate: when RocksDB begins a new log, that one lacks zeros until this is used up. */
  private long aheadBytes;

  LogPadding(Path directory) {
    this.directory = directory;
  }

  /** Call this after each synced write. The next one syncs the zeros. */
  void wrote(int bytes) {
    aheadBytes = Math.max(0, aheadBytes - LogFile.HEADER_BYTES - bytes);
    if (aheadBytes == 0 && bytes <= WRITE_BYTES_MAX) {
      aheadBytes = STEP_BYTES;
      try {
        pad(LogFileCheck.logs(directory, 0));
      } catch (IOException e) {
        // The log grows with each write instead, which also reports a full or failed disk.
        LOGGER.debug("store {}: failed to extend the log", directory, e);
      }
    }
  }

  private static void pad(List<Path> logs) throws IOException {
    if (!logs.isEmpty()) {
      try (FileChannel log = FileChannel.open(logs.getLast(), StandardOpenOption.APPEND)) {
        // A log of nothing but zeros counts as damaged.
        if (log.size() > 0) {
          log.write(ZEROS.duplicate());
        }
      }
    }
  }
}
