package dev.partita.global.replication;

import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.change.VersionedWrite;
import dev.partita.engine.feed.Blocking;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Packs pages into batches and keeps several batches in flight. Pages are acknowledged in order. A
 * window starts with one batch and grows, so a failing table takes little of the budget that all
 * tables share. Used by one thread; after an exception it can only be closed.
 */
final class SendWindow implements AutoCloseable {
  /** The bytes that all senders to one region may hold; less than a link carries at once. */
  static final int REGION_BYTES_MAX = 12 << 20;

  /** Allows 50 MB/s at a round trip of 100 ms. */
  static final int WINDOW_BYTES_MAX = 5 << 20;

  /** How far ahead of its clock a region accepts a version. */
  static final long TOLERATED_SKEW_MILLIS = 500;

  private static final int BATCH_BYTES = 256 << 10;
  private static final int BATCH_PAGES_MAX = 256;

  /** An almost full batch, one more page, and the largest item at the end of that page. */
  private static final int RESERVED_BYTES = 3 << 19;

  /** Keeps the batches in flight below the number of requests that a receiver handles at once. */
  private static final int FLIGHT_BYTES_MIN = 48 << 10;

  private static final long HOLD_MILLIS_MIN = 20;
  private static final long HOLD_MILLIS_MAX = 500;

  /**
   * Writes to send.
   *
   * @param oldestWriteTime a group time; 0 for scanned items, which have no latency
   * @param acknowledged runs once the receiver has merged this page and all before it
   */
  record Page(List<VersionedWrite> writes, long oldestWriteTime, Runnable acknowledged) {}

  /** Reads pages; returns null at the end. */
  interface Source {
    @Nullable Page next() throws IOException;
  }

  private record Flight(
      byte[] body,
      int items,
      long[] writtenMillis,
      List<Runnable> acknowledged,
      CompletableFuture<WriteBatch.Result> result) {
    int bytes() {
      return Math.clamp(body.length, FLIGHT_BYTES_MIN, RESERVED_BYTES);
    }
  }

  private final Supplier<FieldWriter> address;
  private final Function<byte[], CompletableFuture<FieldReader>> link;
  private final Semaphore budget;
  private final SenderFigures figures;
  private final Messages.Check check;
  private final Deque<Flight> flights = new ArrayDeque<>();
  private int bytes;
  private int bytesMax = 1;

  SendWindow(
      Supplier<FieldWriter> address,
      Function<byte[], CompletableFuture<FieldReader>> link,
      Semaphore budget,
      SenderFigures figures,
      Messages.Check check) {
    this.address = address;
    this.link = link;
    this.budget = budget;
    this.figures = figures;
    this.check = check;
  }

  /** Sends all pages and waits until they are merged. Returns whether there were any. */
  boolean sendAll(Source source, boolean isMetered) throws IOException {
    boolean any = false;
    for (boolean more = true; more; ) {
      check.run();
      reserve(isMetered);
      int unused = RESERVED_BYTES;
      try {
        List<Page> pages = new ArrayList<>();
        more = fill(source, pages);
        if (!pages.isEmpty()) {
          Flight flight = launch(pages, isMetered);
          flights.add(flight);
          bytes += flight.bytes();
          unused -= flight.bytes();
          any = true;
        }
      } finally {
        budget.release(unused);
      }
    }
    while (!flights.isEmpty()) {
      finishOldest();
    }
    return any;
  }

  private void reserve(boolean isMetered) throws IOException {
    while (!flights.isEmpty() && (bytes >= bytesMax || flights.getFirst().result.isDone())) {
      finishOldest();
    }
    try {
      // Waiting for the budget while holding a part of it could deadlock with other senders.
      while (!budget.tryAcquire(RESERVED_BYTES, 0, TimeUnit.MILLISECONDS)) {
        if (flights.isEmpty()) {
          if (isMetered) {
            // The age of the changes is unknown until they are read.
            figures.behind(figures.wallMillis());
          }
          // Thousands of senders may wait here, so they do not poll.
          budget.acquire(RESERVED_BYTES);
          return;
        }
        finishOldest();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  /** Returns false at the end of the source. */
  private boolean fill(Source source, List<Page> pages) throws IOException {
    long filled = 0;
    while (filled < BATCH_BYTES && pages.size() < BATCH_PAGES_MAX) {
      Page page = source.next();
      if (page == null) {
        return false;
      }
      pages.add(page);
      for (VersionedWrite write : page.writes) {
        filled += WriteBatch.HEADER_BYTES + write.bytes();
      }
      if (page.oldestWriteTime != 0) {
        figures.behind(HybridLogicalClock.wallMillis(page.oldestWriteTime));
      }
    }
    return true;
  }

  private Flight launch(List<Page> pages, boolean isMetered) {
    List<VersionedWrite> writes = new ArrayList<>();
    LongStream.Builder times = LongStream.builder();
    // A write that is dated in the future counts from now.
    long now = figures.millis();
    long offset = now - figures.wallMillis();
    for (Page page : pages) {
      writes.addAll(page.writes);
      if (page.oldestWriteTime != 0) {
        for (VersionedWrite write : page.writes) {
          // An expiry has the version of the expired item, which may be years old.
          long time = Math.max(write.version().time(), page.oldestWriteTime);
          times.add(Math.min(now, HybridLogicalClock.wallMillis(time) + offset));
        }
      }
    }
    byte[] body =
        writes.isEmpty() ? new byte[0] : new WriteBatch(writes, isMetered).encode(address.get());
    return new Flight(
        body,
        writes.size(),
        times.build().toArray(),
        pages.stream().map(Page::acknowledged).toList(),
        writes.isEmpty()
            ? CompletableFuture.completedFuture(new WriteBatch.Result(0, 0, 0))
            : send(body));
  }

  private CompletableFuture<WriteBatch.Result> send(byte[] body) {
    return link.apply(body).thenApply(WriteBatch.Result::decode);
  }

  private void finishOldest() throws IOException {
    Flight flight = flights.getFirst();
    WriteBatch.Result result = Messages.await(flight.result, check);
    // The same writes are sent again: a new read would add newer ones, which are held back too.
    for (boolean isFirst = true; result.held() > 0; isFirst = false) {
      figures.heldBack(isFirst ? result.held() : 0, result.aheadMillis());
      Blocking.pause(
          Math.clamp(
              result.aheadMillis() - TOLERATED_SKEW_MILLIS, HOLD_MILLIS_MIN, HOLD_MILLIS_MAX));
      check.run();
      // The address has this region's clock, which may have been corrected since.
      WriteBatch batch = WriteBatch.decode(FieldReader.ofRecord(flight.body));
      result = Messages.await(send(batch.encode(address.get())), check);
    }
    flights.removeFirst();
    bytes -= flight.bytes();
    budget.release(flight.bytes());
    if (flight.items > 0) {
      bytesMax = Math.min(WINDOW_BYTES_MAX, bytesMax + 2 * BATCH_BYTES + flight.bytes());
      // Scans resend old versions by design, so only changes count as conflicts.
      figures.acknowledged(flight.items, flight.writtenMillis.length == 0 ? 0 : result.conflicts());
      figures.latencies(flight.writtenMillis);
    }
    flight.acknowledged.forEach(Runnable::run);
  }

  /** Abandons the batches in flight. */
  @Override
  public void close() {
    budget.release(bytes);
    bytes = 0;
    flights.clear();
  }
}
