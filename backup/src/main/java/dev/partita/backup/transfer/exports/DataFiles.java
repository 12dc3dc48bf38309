package dev.partita.backup.transfer.exports;

import dev.partita.backup.BackupService;
import dev.partita.backup.archive.Row;
import dev.partita.backup.archive.Rows;
import dev.partita.backup.transfer.FileFormat;
import dev.partita.backup.transfer.OutputBuffer;
import dev.partita.base.HybridLogicalClock;
import dev.partita.base.ShiftableClock;
import dev.partita.engine.feed.Blocking;
import dev.partita.engine.item.ItemKeys;
import dev.partita.itemfile.RecordWriter;
import dev.partita.model.Item;
import dev.partita.model.KeySchema;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** Turns the rows of an archive into the data files of an export, from its checkpoint on. */
final class DataFiles implements AutoCloseable {
  private static final int CHUNK_BYTES = 240 << 10;
  private static final int FILE_BYTES = 8 << 20;

  /** With a selective filter, these bounds on the input keep checkpoints regular. */
  private static final long FILE_INPUT_BYTES = 1L << 30;

  private static final long CHUNK_INPUT_BYTES = FILE_INPUT_BYTES / 64;
  private static final int THREADS = Math.min(4, Runtime.getRuntime().availableProcessors());

  /** Bounds the text that is read ahead. A single line can have many megabytes. */
  private static final long QUEUED_BYTES_MAX = 2L * THREADS * CHUNK_BYTES;

  /** Whole lines, and the totals of the export up to their end. */
  private record Chunk(
      OutputBuffer text,
      CompletableFuture<OutputBuffer> compressed,
      long rows,
      long items,
      long bytes) {}

  /** A file, valid until the next is made, and the progress once it is stored. */
  record Encoded(OutputBuffer content, ExportJob.Progress progress) {}

  private final Rows source;
  private final KeySchema keys;
  private final ExportRequest.@Nullable Incremental incremental;
  private final FilterSpecification.Selection selection;
  private final RecordWriter writer;
  private final ShiftableClock clock;
  private final ExecutorService compressors =
      Executors.newFixedThreadPool(
          THREADS, Thread.ofPlatform().daemon().name("export-gzip-", 0).factory());
  private final Deque<Chunk> chunks = new ArrayDeque<>();
  private final GzipFile file = new GzipFile();
  private int files;
  private long rows;
  private long items;
  private long bytes;
  private long fileStartBytes;
  private @Nullable Row next;

  DataFiles(ExportJob job, BackupService service) throws IOException {
    ExportPeriod period = job.period();
    FilterSpecification filter = job.request().filter();
    keys = KeySchema.of(job.keys());
    incremental = job.request().incremental();
    selection = filter == null ? FilterSpecification.Selection.ALL : filter.compile(keys);
    writer = job.request().format() == FileFormat.ION ? RecordWriter.ion() : RecordWriter.json();
    clock = service.engine().serviceClock();
    source =
        incremental == null
            ? service.archives().items(period.archiveId(), period.to())
            : service.archives().changes(period.archiveId(), period.from(), period.to());
    files = job.progress().files();
    rows = job.progress().rows();
    items = job.progress().items();
    bytes = job.progress().bytes();
    fileStartBytes = bytes;
    for (long skipped = 0; skipped <= rows; skipped++) {
      next = source.next();
    }
  }

  /** An export without items has one empty file. */
  boolean hasNext() {
    return files == 0 || next != null || !chunks.isEmpty();
  }

  Encoded next() throws IOException {
    file.start();
    files++;
    ExportJob.Progress progress;
    do {
      progress = appendChunk();
    } while (hasNext()
        && file.size() < FILE_BYTES
        && progress.bytes() - fileStartBytes < FILE_INPUT_BYTES);
    fileStartBytes = progress.bytes();
    return new Encoded(file.finish(), progress);
  }

  private ExportJob.Progress appendChunk() throws IOException {
    while (chunks.isEmpty() || (next != null && hasRoom())) {
      chunks.add(readChunk());
    }
    Chunk chunk = chunks.remove();
    file.append(chunk.text, Blocking.await(chunk::compressed));
    return new ExportJob.Progress(files, chunk.rows, chunk.items, chunk.bytes);
  }

  private boolean hasRoom() {
    return chunks.stream().mapToLong(chunk -> Math.max(CHUNK_BYTES, chunk.text.size())).sum()
        < QUEUED_BYTES_MAX;
  }

  private Chunk readChunk() throws IOException {
    OutputBuffer text = new OutputBuffer(CHUNK_BYTES + CHUNK_BYTES / 16);
    long start = bytes;
    while (next != null && text.size() < CHUNK_BYTES && bytes - start < CHUNK_INPUT_BYTES) {
      write(text, next);
      next = source.next();
    }
    return new Chunk(
        text,
        CompletableFuture.supplyAsync(() -> GzipFile.compress(text), compressors),
        rows,
        items,
        bytes);
  }

  private void write(OutputBuffer text, Row row) throws IOException {
    Item latest = Objects.requireNonNull(row.newImage() == null ? row.oldImage() : row.newImage());
    rows++;
    bytes += latest.size();
    if (incremental == null) {
      if (selection.matches(latest)) {
        writer.item(text, selection.projection().project(latest));
        items++;
      }
    } else if (selection.matches(row.newImage()) || selection.matches(row.oldImage())) {
      Item old = incremental.view() == ExportRequest.View.NEW_IMAGE ? null : row.oldImage();
      writer.change(
          text,
          new RecordWriter.Change(
              micros(row.time()),
              ItemKeys.keyOf(keys, latest),
              selection.project(old),
              selection.project(row.newImage())));
      items++;
    }
  }

  /** A group time by the service clock. */
  private long micros(long time) {
    long millis = HybridLogicalClock.wallMillis(time);
    return clock.translate(millis) * 1_000 + HybridLogicalClock.micros(time) % 1_000;
  }

  @Override
  public void close() {
    compressors.shutdownNow();
  }
}
