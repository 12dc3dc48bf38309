package dev.partita.replication.ratis.comparison;

import dev.partita.base.Clock;
import dev.partita.base.RandomSource;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/** A replica's side of comparisons. Thread-safe. */
public final class ComparisonService implements AutoCloseable {
  /** Beyond this number, the oldest scan is cancelled: its coordinator has probably stopped. */
  private static final int SCANS_MAX = 8;

  /** The replica that responds. */
  public interface Subject {
    /** The current store. */
    KeyValueStore store();

    RunningChecksum checksum();

    /** Empty unless this replica leads, and no change of members is in progress. */
    List<Participant> members();

    /** Logs a marker, and returns whether this replica has committed it as the leader. */
    boolean mark(long marker);

    /** The whole store equals those of a majority. */
    void confirm() throws IOException;

    /** The replica differs from those on the nodes of the {@code majority}. */
    void setAside(String reason, List<String> majority) throws IOException;

    /** The replica differs from another one, and is not part of a majority. */
    void dispute(String reason) throws IOException;

    /** There is no majority, so the disputed store must outlast later writes and moves. */
    void preserve() throws IOException;

    /** Whether the store was copied from a disputed replica, and so is no independent evidence. */
    boolean isCopy();

    /** Whether only a comparison from the first key may confirm the replica. */
    boolean isDisputed();

    /** A comparison has covered all replicas. */
    void completed();

    /** How many times faster than usual this node scans, because it stores much. */
    default double scanSpeed() {
      return 1;
    }
  }

  private final Subject subject;
  private final ComparisonProgress progress;
  private final Executor scans;
  private final Clock clock;
  private final RandomSource random;
  private final SequencedMap<Long, RangeScan> announced = new LinkedHashMap<>();

  /** Its monitor orders disputes and confirmations. */
  private final AtomicLong disputes = new AtomicLong();

  private long session;
  private boolean isClosed;

  /** {@code scans} runs the scans of a node, which block, one at a time. */
  public ComparisonService(
      Subject subject,
      ComparisonProgress progress,
      Executor scans,
      Clock clock,
      RandomSource random) {
    this.subject = subject;
    this.progress = progress;
    this.scans = scans;
    this.clock = clock;
    this.random = random;
    this.session = random.nextLong();
  }

  /** The replica has applied a marker. No other entry may be applied during this call. */
  public synchronized void reached(long marker) {
    RangeScan scan = announced.get(marker);
    if (scan != null) {
      scan.start(subject.store(), scans);
    }
  }

  /** The store was replaced, so nothing that was found about it applies any more. */
  public void replaced() {
    synchronized (progress) {
      endSession();
      progress.discardCheckpoint();
    }
  }

  private synchronized void endSession() {
    session = random.nextLong();
    announced.values().forEach(scan -> scan.cancel("its store was replaced or closed"));
    announced.clear();
  }

  /**
   * Responds to a request of the {@link Protocol}.
   *
   * @throws IOException if the request is rejected
   */
  public byte[] answer(byte[] record) throws IOException {
    FieldReader request = FieldReader.ofRecord(record);
    FieldWriter response = new FieldWriter();
    int kind = (int) request.integer(Protocol.KIND, 0);
    long current = session();
    if (request.integer(Protocol.SESSION, current) != current) {
      throw new IOException("it was restarted or rebuilt during the comparison");
    }
    long marker = request.integer(Protocol.MARKER, 0);
    switch (kind) {
      case Protocol.STATUS -> {
        describeProgress(response);
        response
            .integer(Protocol.SESSION, current)
            .integer(Protocol.IS_COPY, subject.isCopy() ? 1 : 0);
        subject.members().forEach(one -> response.nested(Protocol.MEMBER, Protocol.encode(one)));
      }
      case Protocol.MARK -> response.integer(Protocol.IS_REACHED, subject.mark(marker) ? 1 : 0);
      case Protocol.ANNOUNCE -> announce(marker, request);
      case Protocol.COLLECT -> collect(marker, response);
      case Protocol.ENTRIES -> entries(request, response);
      case Protocol.CONFIRM -> confirm(request);
      case Protocol.SET_ASIDE ->
          subject.setAside(request.text(Protocol.REASON), request.texts(Protocol.MAJORITY));
      case Protocol.DISPUTE -> dispute(request);
      case Protocol.COMPLETE -> {
        progress.restart();
        subject.completed();
      }
      case Protocol.SAVE -> save(current, Checkpoint.decode(request.text(Protocol.CHECKPOINT)));
      default -> throw new IOException("it does not know request " + kind);
    }
    return response.toRecord();
  }

  /** A dispute either hides the checkpoint, or is not counted yet and so fails the confirmation. */
  private void describeProgress(FieldWriter response) {
    synchronized (disputes) {
      response.integer(Protocol.DISPUTES, disputes.get());
      Checkpoint checkpoint;
      // Waits for a replacement, whose new session must not get the old store's checkpoint.
      synchronized (progress) {
        checkpoint = progress.checkpoint();
      }
      if (checkpoint != null && !subject.isDisputed()) {
        response.text(Protocol.CHECKPOINT, checkpoint.encode());
      }
    }
  }

  private void save(long requestSession, Checkpoint checkpoint) {
    synchronized (progress) {
      if (requestSession == session()) {
        progress.store(checkpoint);
      }
    }
  }

  private void confirm(FieldReader request) throws IOException {
    synchronized (disputes) {
      if (request.integer(Protocol.DISPUTES, disputes.get()) != disputes.get()) {
        throw new IOException("it was disputed during the comparison");
      }
      subject.confirm();
    }
  }

  private void dispute(FieldReader request) throws IOException {
    synchronized (disputes) {
      disputes.incrementAndGet();
      subject.dispute(request.text(Protocol.REASON));
    }
    if (request.integer(Protocol.HAS_NO_MAJORITY, 0) != 0) {
      subject.preserve();
    }
  }

  private synchronized long session() {
    return session;
  }

  private synchronized void announce(long marker, FieldReader request) throws IOException {
    if (isClosed) {
      throw new IOException("it is stopping");
    }
    if (announced.size() == SCANS_MAX) {
      announced.pollFirstEntry().getValue().cancel("too many comparisons are running");
    }
    RangeDigest.Range range =
        new RangeDigest.Range(
            ColumnFamily.valueOf(request.text(Protocol.FAMILY)),
            request.bytes(Protocol.KEY),
            request.integer(Protocol.BYTES, 0));
    announced.putIfAbsent(marker, new RangeScan(range, clock, subject.scanSpeed()));
  }

  private synchronized void collect(long marker, FieldWriter response) throws IOException {
    RangeScan scan = announced.get(marker);
    if (scan == null) {
      throw new IOException("its scan was cancelled");
    }
    RangeDigest found = scan.digest();
    response.integer(Protocol.IS_REACHED, scan.isStarted() ? 1 : 0);
    if (found != null) {
      announced.remove(marker);
      response
          .text(Protocol.DIGEST, found.digest())
          .integer(Protocol.BYTES, found.bytes())
          .integer(Protocol.IS_RELIABLE, found.isReliable() ? 1 : 0);
      byte[] next = found.next();
      if (next != null) {
        response.bytes(Protocol.KEY, next);
      }
    }
  }

  private void entries(FieldReader request, FieldWriter response) {
    RunningChecksum.Window window =
        subject
            .checksum()
            .window(request.integer(Protocol.FIRST, 0), request.integer(Protocol.LAST, -1));
    response
        .integer(Protocol.FIRST, window.first())
        .integer(Protocol.LAST, window.last())
        .integer(Protocol.CHECKSUM, window.checksum());
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    endSession();
  }
}
