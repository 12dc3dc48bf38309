package dev.partita.cli.transfer;

import dev.partita.client.ApiException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Writes the lines of files to a table, several batches concurrently. */
final class TableImport {
  /** After more failed lines than this, the import stops: it is probably the wrong file. */
  static final int FAILED_LINES_MAX = 1_000;

  private final PatientClient client;
  private final String table;
  private final int parallel;
  private final TransferProgress progress;
  private final AtomicLong failedLines = new AtomicLong();
  private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();

  TableImport(PatientClient client, String table, int parallel, TransferProgress progress) {
    this.client = client;
    this.table = table;
    this.parallel = parallel;
    this.progress = progress;
  }

  /** The number of lines reported as failed so far. */
  long failedLines() {
    return failedLines.get();
  }

  /**
   * Imports one file.
   *
   * @param file for messages
   * @param fromLine the first line to import, from 1
   * @throws IOException if the import cannot continue; the message contains the line at which to
   *     resume
   */
  void run(ItemSource lines, String file, long fromLine) throws IOException, InterruptedException {
    String name = file + ", " + lines.unit();
    LinesDone done = new LinesDone(fromLine - 1);
    // A batch waits here until another has finished, which limits the batches in memory.
    Semaphore free = new Semaphore(parallel);
    try (ExecutorService threads = Executors.newFixedThreadPool(parallel)) {
      ItemBatch batch = new ItemBatch();
      while (lines.advance()) {
        Optional<ItemLine> line = lines.number() < fromLine ? Optional.empty() : parse(name, lines);
        if (line.isPresent()) {
          if (batch.isFullFor(line.get())) {
            send(batch, name, done, free, threads);
            batch = new ItemBatch();
          }
          batch.add(line.get());
        }
        if (failure.get() != null) {
          break;
        }
      }
      if (!batch.lines().isEmpty()) {
        send(batch, name, done, free, threads);
      }
    } catch (IOException unreadable) {
      failure.compareAndSet(null, unreadable);
    }
    Exception failed = failure.get();
    if (failed != null) {
      throw new IOException(
          "%s; %s is imported up to %s %d; continue with --from-line %d"
              .formatted(failed.getMessage(), file, lines.unit(), done.upTo(), done.upTo() + 1),
          failed);
    }
  }

  private Optional<ItemLine> parse(String name, ItemSource source) {
    try {
      return Optional.of(source.item());
    } catch (IOException isNone) {
      String reason = String.valueOf(isNone.getMessage()).lines().findFirst().orElse("");
      fail(name, source.number(), "no item: " + reason);
      return Optional.empty();
    }
  }

  private void fail(String name, long number, String reason) {
    progress.say(name + " " + number + ": " + reason);
    if (failedLines.incrementAndGet() == FAILED_LINES_MAX) {
      failure.compareAndSet(
          null, new IOException("gave up after " + FAILED_LINES_MAX + " failed lines"));
    }
  }

  private void send(
      ItemBatch batch, String name, LinesDone done, Semaphore free, ExecutorService threads)
      throws InterruptedException {
    free.acquire();
    if (failure.get() != null) {
      return;
    }
    done.begin(batch);
    threads.execute(() -> {
      try {
        put(batch, name);
        done.end(batch);
      } catch (IOException | RuntimeException failed) {
        failure.compareAndSet(null, failed);
      } catch (InterruptedException ended) {
        Thread.currentThread().interrupt();
      } finally {
        free.release();
      }
    });
  }

  private void put(ItemBatch batch, String name) throws IOException, InterruptedException {
    long bytes = 0;
    for (ItemLine line : batch.lines()) {
      bytes += line.item().length;
    }
    try {
      client.sendAll("BatchWriteItem", batch.request(table), ItemBatch::rest);
      progress.add(batch.lines().size(), bytes);
    } catch (ApiException refused) {
      if (!refused.type().equals("ValidationException")) {
        throw refused;
      }
      // One line is invalid, or two have the same key: write each separately, in order.
      for (ItemLine line : batch.lines()) {
        putAlone(line, name);
      }
    }
  }

  private void putAlone(ItemLine line, String name) throws IOException, InterruptedException {
    try {
      client.send("PutItem", ItemBatch.single(table, line));
      progress.add(1, line.item().length);
    } catch (ApiException refused) {
      if (!refused.type().equals("ValidationException")) {
        throw refused;
      }
      fail(name, line.number(), String.valueOf(refused.getMessage()));
    }
  }
}
