package dev.partita.access.audit;

import dev.partita.base.Clock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes records on a thread of its own. If the disk is too slow or fails, records are dropped and
 * requests go on; the next line that is written says how many are missing. Thread-safe.
 */
public final class FileAuditLog implements AuditLog, AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(FileAuditLog.class);
  private static final long QUEUE_BYTES_MAX = 8 << 20;
  private static final int WRITE_BYTES = 32 << 10;
  private static final long POLL_NANOS = 20_000_000;
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final RotatedFile file;
  private final Clock clock;
  private final long queueBytesMax;
  private final Queue<Queued> queue = new ConcurrentLinkedQueue<>();
  private final AtomicLong queuedBytes = new AtomicLong();
  private final AtomicLong written = new AtomicLong();
  private final AtomicLong dropped = new AtomicLong();
  private final Thread writer;
  private volatile boolean closed;

  /** How many dropped records the file mentions. Like the next field, only for the writer. */
  private long droppedInFile;

  private boolean failing;

  private record Queued(long millis, AuditRecord record, int bytes) {}

  /** Creates a log that queues records until {@link #start}. */
  FileAuditLog(AuditSettings settings, Clock clock, long queueBytesMax) throws IOException {
    try {
      this.file = new RotatedFile(settings);
    } catch (IOException failed) {
      // Without a cause, because the start reports only the innermost message.
      throw new IOException("failed to open the audit log " + settings.file() + ": " + failed);
    }
    this.clock = clock;
    this.queueBytesMax = queueBytesMax;
    this.writer = Thread.ofPlatform().name("audit-log").daemon().unstarted(this::run);
  }

  /**
   * Opens the file and starts the writer.
   *
   * @throws IOException with a message for the user, if the file cannot be written
   */
  public static FileAuditLog open(AuditSettings settings, Clock clock) throws IOException {
    FileAuditLog log = new FileAuditLog(settings, clock, QUEUE_BYTES_MAX);
    log.start();
    return log;
  }

  void start() {
    writer.start();
  }

  @Override
  public void record(AuditRecord record) {
    AuditRecord bounded = AuditLines.shortened(record);
    int bytes = AuditLines.bytes(bounded);
    if (queuedBytes.addAndGet(bytes) > queueBytesMax || closed) {
      queuedBytes.addAndGet(-bytes);
      dropped.incrementAndGet();
    } else {
      queue.add(new Queued(clock.wallMillis(), bounded, bytes));
    }
  }

  /** The number of records that were written since the start. */
  public long written() {
    return written.get();
  }

  /** The number of records that were lost, because the queue was full or a write failed. */
  public long dropped() {
    return dropped.get();
  }

  private void run() {
    while (!closed) {
      drain();
      LockSupport.parkNanos(POLL_NANOS);
    }
    drain();
    try {
      file.close();
    } catch (IOException failed) {
      LOGGER.error("Failed to close the audit log: {}", failed.toString());
    }
  }

  private void drain() {
    while (!queue.isEmpty() || (!failing && dropped.get() > droppedInFile)) {
      StringBuilder lines = new StringBuilder();
      int records = 0;
      while (lines.length() < WRITE_BYTES) {
        Queued next = queue.poll();
        if (next == null) {
          break;
        }
        queuedBytes.addAndGet(-next.bytes());
        AuditLines.append(lines, next.millis(), next.record());
        records++;
      }
      write(lines, records);
    }
  }

  private void write(StringBuilder lines, int records) {
    long missing = dropped.get() - droppedInFile;
    if (missing > 0) {
      AuditLines.appendGap(lines, clock.wallMillis(), missing);
    }
    try {
      file.append(lines.toString().getBytes(StandardCharsets.US_ASCII));
      written.addAndGet(records);
      droppedInFile += missing;
      failing = false;
    } catch (IOException failed) {
      dropped.addAndGet(records);
      if (!failing) {
        LOGGER.error("Failed to write the audit log, records are dropped: {}", failed.toString());
      }
      failing = true;
    }
  }

  /** Writes the queued records and closes the file. */
  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(writer);
    try {
      if (!writer.join(CLOSE_TIMEOUT)) {
        LOGGER.warn("The audit log was not written completely before the stop");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
