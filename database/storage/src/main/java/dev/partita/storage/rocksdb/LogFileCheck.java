package dev.partita.storage.rocksdb;

import dev.partita.storage.DamagedFileException;
import dev.partita.storage.StorageException;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Distinguishes damaged logs from torn ones before RocksDB opens the store. RocksDB alone can
 * mistake a flipped bit for the torn end of the log and silently drop every write after it.
 *
 * <p>A record with a wrong checksum, length, order of fragments or sequence number is
 *
 * <ul>
 *   <li><b>damaged</b> if a later write begins behind it, in the same file or a later one: each
 *       write was forced to disk before the next began, so the record must have been complete. It
 *       is also damaged if none of its bytes are missing, see {@link LogFile#isCertainlyDamaged}.
 *       The store is refused; the error names the file and the position at which the record, or its
 *       damaged fragment, begins;
 *   <li><b>torn</b> otherwise: it was being written when the machine or process stopped. It is cut
 *       off, so that it cannot be misread later, and reported at INFO.
 * </ul>
 *
 * <p>Zeros behind the last record of a log are {@link LogPadding}, and are cut off too.
 *
 * <p>Only logs that the MANIFEST still needs are checked, since RocksDB reads no others. The end of
 * an older log may really be missing. An example: a process is killed during a write. The next
 * start reads that write from memory, not from the disk, and stores it in a data file. If power
 * then fails before the deletion of the log is on disk, the log is there again, without the write.
 * An old log may also exist while a newer one is gone, or end in a write that found the disk full.
 *
 * <p>Some damage to the last write of the last log file cannot be distinguished from a torn write:
 * the file was cut off inside or directly before it; sectors of it were overwritten with zeros; its
 * length and other bytes are damaged together; or one bit is damaged and the write happens to
 * contain a whole sector of zeros. Then one acknowledged write set, exactly the last, is dropped.
 * With {@code Durability.ASYNC} writes were not forced to disk one by one: after power loss there
 * can be a hole before a later write, which is refused as damage.
 *
 * <p>A torn write is also refused if one of its values contains a complete log record of this same
 * store with a fitting sequence number. Nothing is lost in this case.
 */
final class LogFileCheck {
  private static final Logger LOGGER = LoggerFactory.getLogger(LogFileCheck.class);
  private static final String LOG_SUFFIX = ".log";

  /** The header of a write batch: sequence number (8 bytes) and count (4). */
  private static final int BATCH_HEADER_BYTES = 12;

  private static final long UNKNOWN = -1;
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private final Path path;
  private final LogFile file;
  private final boolean holdsBatches;

  /** The sequence number that the next record must have, or {@link #UNKNOWN}. */
  private long nextSequence;

  /** The part of the current record's beginning that is needed. */
  private final byte[] head;

  private int headLength;

  /** The number of the first log that the store needs, according to the MANIFEST read so far. */
  private long smallestNeededLog;

  /** The start of the current record, or {@link #UNKNOWN} between records. */
  private long recordStart = UNKNOWN;

  private String finding = "";

  /** Whether the record found is damaged in a way that no torn write can be. */
  private boolean certainlyDamaged;

  private LogFileCheck(Path path, LogFile file, boolean holdsBatches, long nextSequence) {
    this.path = path;
    this.file = file;
    this.holdsBatches = holdsBatches;
    this.nextSequence = nextSequence;
    this.head = new byte[holdsBatches ? BATCH_HEADER_BYTES : VersionEdit.HEAD_BYTES];
  }

  /**
   * Checks the MANIFEST and the write-ahead logs of the store in {@code directory}, which may be
   * missing or empty.
   *
   * @throws DamagedFileException with the file and the position of the damaged record
   */
  static void checkStore(Path directory) {
    try {
      List<Path> logs = logs(directory, checkManifest(directory));
      long nextSequence = UNKNOWN;
      for (int index = 0; index < logs.size(); index++) {
        List<Path> later = logs.subList(index + 1, logs.size());
        nextSequence = checkLog(logs.get(index), later, nextSequence);
      }
    } catch (IOException e) {
      throw new StorageException("store " + directory + " cannot be read: " + e, e);
    }
  }

  /** Checks the MANIFEST and returns the number of the first log that the store still needs. */
  static long checkManifest(Path directory) throws IOException {
    Path current = directory.resolve("CURRENT");
    if (!Files.exists(current)) {
      refuseIfHoldsData(directory, current);
      return 0;
    }
    String name = new String(Files.readAllBytes(current), StandardCharsets.ISO_8859_1).strip();
    if (!name.matches("MANIFEST-\\d+")) {
      throw new DamagedFileException(current.toString(), 0, "does not name a MANIFEST", null);
    }
    Path manifest = directory.resolve(name);
    if (!Files.exists(manifest)) {
      throw new DamagedFileException(manifest.toString(), 0, "is missing", null);
    }
    try (LogFile file = new LogFile(manifest)) {
      LogFileCheck check = new LogFileCheck(manifest, file, false, UNKNOWN);
      long bad = check.firstBadRecord();
      if (bad != UNKNOWN) {
        check.refuseIfWriteFollows(bad);
      }
      return check.smallestNeededLog;
    }
  }

  /** Fails if data exists without CURRENT: RocksDB would create a new store and delete the data. */
  private static void refuseIfHoldsData(Path directory, Path current) throws IOException {
    if (Files.isDirectory(directory)) {
      try (var entries = Files.newDirectoryStream(directory, "*.{sst,log}")) {
        for (Path entry : entries) {
          throw new DamagedFileException(
              current.toString(), 0, "is missing although " + entry + " exists", null);
        }
      }
    }
  }

  /**
   * Checks one log and returns the sequence number that the first record of the next log must have.
   */
  private static long checkLog(Path path, List<Path> laterLogs, long nextSequence)
      throws IOException {
    long end;
    LogFileCheck check;
    try (LogFile file = new LogFile(path)) {
      check = new LogFileCheck(path, file, true, nextSequence);
      long bad = check.firstBadRecord();
      if (bad == UNKNOWN) {
        return check.nextSequence;
      }
      end = check.recordStart == UNKNOWN ? bad : check.recordStart;
      // If the zeros were writes, the sequence numbers of the next log show it.
      boolean isPadding = end == bad && bad > 0 && file.isZeroFrom(bad);
      if (!isPadding) {
        check.refuseIfWriteFollows(bad);
        for (Path later : laterLogs) {
          check.refuseIfHoldsWrite(bad, later);
        }
        LOGGER.info(
            "{}: the last write was torn ({}), cutting off {} bytes from byte {} on",
            path,
            check.finding,
            file.size() - end,
            end);
      }
    }
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
      channel.truncate(end);
      channel.force(true);
    }
    return check.nextSequence;
  }

  /** The write-ahead logs from a number on, in order. */
  static List<Path> logs(Path directory, long smallestNeeded) throws IOException {
    List<Path> logs = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (var entries = Files.newDirectoryStream(directory, "*" + LOG_SUFFIX)) {
        for (Path entry : entries) {
          if (entry.getFileName().toString().matches("\\d+\\" + LOG_SUFFIX)
              && number(entry) >= smallestNeeded) {
            logs.add(entry);
          }
        }
      }
    }
    logs.sort(Comparator.comparingLong(LogFileCheck::number));
    return logs;
  }

  private static long number(Path log) {
    String name = log.getFileName().toString();
    return Long.parseLong(name.substring(0, name.length() - LOG_SUFFIX.length()));
  }

  /**
   * Reads the whole file and returns the position of the first bad fragment, or {@link #UNKNOWN}.
   */
  private long firstBadRecord() throws IOException {
    for (long block = 0; block < file.blockCount(); block++) {
      int length = file.readBlock(block);
      int offset = 0;
      while (length - offset >= LogFile.HEADER_BYTES) {
        long position = block * LogFile.BLOCK_BYTES + offset;
        if (!file.isFragment(offset)) {
          finding = "a record does not match its checksum";
          certainlyDamaged = file.isCertainlyDamaged(offset);
          return position;
        }
        if (!accept(position, offset)) {
          certainlyDamaged = true;
          return position;
        }
        offset += LogFile.HEADER_BYTES + file.length(offset);
      }
      if (offset < length && length < LogFile.BLOCK_BYTES) {
        finding = "the file ends inside a record's header";
        return block * LogFile.BLOCK_BYTES + offset;
      }
    }
    if (recordStart != UNKNOWN) {
      finding = "the file ends inside a record";
      return file.size();
    }
    return UNKNOWN;
  }

  /**
   * Checks the order of fragments and the sequence numbers; false if this fragment does not belong
   * here.
   */
  private boolean accept(long position, int offset) {
    int type = file.type(offset);
    switch (type) {
      case LogFile.FULL, LogFile.FIRST -> {
        if (recordStart != UNKNOWN) {
          finding = "a record lacks its end";
          return false;
        }
        headLength = 0;
        recordStart = position;
      }
      case LogFile.MIDDLE, LogFile.LAST -> {
        if (recordStart == UNKNOWN) {
          finding = "a record lacks its beginning";
          return false;
        }
      }
      default -> {
        return true; // RocksDB's own information about the log, not a write
      }
    }
    headLength += file.copyPayload(offset, head, headLength, head.length - headLength);
    if (holdsBatches && nextSequence != UNKNOWN && headLength >= Long.BYTES) {
      long sequence = (long) LONG.get(head, 0);
      if (sequence != nextSequence) {
        finding = "writes are missing: sequence " + nextSequence + " is followed by " + sequence;
        return false;
      }
    }
    return type == LogFile.MIDDLE || type == LogFile.FIRST || endRecord();
  }

  private boolean endRecord() {
    if (holdsBatches) {
      if (headLength < BATCH_HEADER_BYTES) {
        finding = "a record is too short for a write";
        return false;
      }
      nextSequence = (long) LONG.get(head, 0) + ((int) INT.get(head, Long.BYTES) & 0xffffffffL);
    } else {
      smallestNeededLog =
          Math.max(smallestNeededLog, VersionEdit.smallestNeededLog(head, headLength));
    }
    recordStart = UNKNOWN;
    return true;
  }

  private void refuseIfWriteFollows(long bad) throws IOException {
    if (certainlyDamaged) {
      throw new DamagedFileException(path.toString(), bad, finding, null);
    }
    long follower = nextWrite(bad);
    if (follower != UNKNOWN) {
      throw new DamagedFileException(
          path.toString(), bad, finding + ", yet a later write begins at byte " + follower, null);
    }
  }

  private void refuseIfHoldsWrite(long bad, Path later) throws IOException {
    try (LogFile laterFile = new LogFile(later)) {
      LogFileCheck laterCheck = new LogFileCheck(later, laterFile, true, UNKNOWN);
      if (laterCheck.nextWrite(-1) != UNKNOWN) {
        throw new DamagedFileException(
            path.toString(), bad, finding + ", yet " + later.getFileName() + " goes on", null);
      }
    }
  }

  /** The start of the first write after {@code bad}. Tries every byte. */
  private long nextWrite(long bad) throws IOException {
    long first = Math.max(0, bad) / LogFile.BLOCK_BYTES;
    for (long block = first; block < file.blockCount(); block++) {
      int length = file.readBlock(block);
      for (int offset = 0; length - offset >= LogFile.HEADER_BYTES; offset++) {
        long position = block * LogFile.BLOCK_BYTES + offset;
        if (position > bad && isWriteStart(offset)) {
          return position;
        }
      }
    }
    return UNKNOWN;
  }

  private boolean isWriteStart(int offset) {
    int type = file.type(offset);
    return (type == LogFile.FULL || type == LogFile.FIRST)
        && file.isFragment(offset)
        && carriesLaterSequence(offset);
  }

  /**
   * Whether this can be a later write by its sequence number, and not just bytes inside a value.
   */
  private boolean carriesLaterSequence(int offset) {
    byte[] header = new byte[Long.BYTES];
    if (!holdsBatches
        || nextSequence == UNKNOWN
        || file.copyPayload(offset, header, 0, Long.BYTES) < Long.BYTES) {
      return true;
    }
    long sequence = (long) LONG.get(header, 0);
    return sequence >= nextSequence && sequence - nextSequence <= file.size();
  }
}
