package dev.partita.migrate;

import dev.partita.migrate.control.TableStatus;
import dev.partita.migrate.export.ExportCopy;
import dev.partita.migrate.export.ExportLocation;
import dev.partita.migrate.follow.Follower;
import dev.partita.migrate.item.Change;
import dev.partita.migrate.item.Masks;
import dev.partita.migrate.remote.Remote;
import dev.partita.migrate.remote.ScanProgress;
import dev.partita.migrate.remote.TableReader;
import dev.partita.migrate.remote.TableShape;
import dev.partita.migrate.remote.TableWriter;
import dev.partita.migrate.remote.Tasks;
import dev.partita.migrate.state.MigrationState;
import dev.partita.migrate.state.Pace;
import dev.partita.migrate.state.Selection;
import dev.partita.migrate.state.StateDirectory;
import dev.partita.migrate.state.TablePair;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Copies one table and then replays its changes. */
final class TableMigration implements Closeable {
  static final String LIMITED =
      "limited by the read budget, which start raises with --read-share or --read-units";

  private static final Duration IDENTITY_INTERVAL = Duration.ofSeconds(10);
  private static final double UNLIMITED_UNITS = 1e9;
  private static final String COPY_FILE = "copy.json";

  private final Leg.Parts parts;
  private final TablePair pair;
  private final Path directory;
  private final @Nullable Follower follower;
  private final CompletableFuture<Readers> readers = new CompletableFuture<>();

  /** Null unless the copy is made from an export. */
  private final @Nullable ExportCopy export;

  /** Null if there is nothing to copy, and until an export is complete. */
  private volatile @Nullable ScanProgress copy;

  private volatile long copyStartNanos;
  private volatile long copyStartItems;
  private volatile long expectedItems;

  /** The readers of both sides, whose budgets the copy and the verifications share. */
  record Readers(TableReader source, TableReader target) {}

  /** Opens the files of a table, or creates them if {@code source} is not null. */
  TableMigration(Leg.Parts parts, TablePair pair, Path directory, @Nullable TableShape source)
      throws IOException, InterruptedException {
    this.parts = parts;
    this.pair = pair;
    this.directory = directory;
    MigrationState state = parts.state();
    boolean copies = !state.isReversed() && !state.isFinished();
    String location = state.selection().export();
    export =
        copies && !location.isEmpty()
            ? new ExportCopy(
                parts.source(), ExportLocation.parse(location), directory, parts.clock())
            : null;
    if (source != null) {
      Files.createDirectories(directory);
      if (state.follows()) {
        Follower.create(directory, parts.clock());
      }
      if (export != null) {
        export.create();
      } else if (copies) {
        ScanProgress.create(
            directory.resolve(COPY_FILE),
            source,
            parts.permits().parallel(),
            state.selection().sample());
      }
    }
    if (copies) {
      copy =
          export == null
              ? ScanProgress.open(directory.resolve(COPY_FILE), false)
              : export.progress();
    }
    follower =
        state.follows()
            ? new Follower(
                directory, source != null, parts.source(), pair, parts.permits(), parts.clock())
            : null;
  }

  TablePair pair() {
    return pair;
  }

  @Nullable Follower follower() {
    return follower;
  }

  boolean isCopied() {
    ScanProgress progress = copy;
    return progress == null ? export == null : progress.isDone();
  }

  /** Whether reads of the source are waiting for their budget. */
  boolean isLimited() {
    long secondAgo = parts.clock().monotonicNanos() - TimeUnit.SECONDS.toNanos(1);
    return readers.isDone() && readers.resultNow().source().hasWaitedSince(secondAgo);
  }

  /** Waits until both tables are described. */
  Readers readers() throws InterruptedException {
    try {
      return readers.get();
    } catch (ExecutionException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Copies and replays until the thread is interrupted or something fails. */
  void apply() throws IOException, InterruptedException {
    TableShape table = requireSource();
    TableShape target = requireTarget();
    Pace pace = parts.state().pace();
    TableReader reader =
        new TableReader(
            parts.source(), table, pace.readBudget(table.readCapacity()), parts.permits());
    // The target serves no application yet.
    readers.complete(
        new Readers(
            reader, new TableReader(parts.target(), target, UNLIMITED_UNITS, parts.permits())));
    TableWriter writer =
        new TableWriter(parts.target(), target, parts.permits(), this::requireSource);
    Tasks.runAll(
        List.of(
            this::watchIdentities,
            () -> {
              copy(reader, writer);
              if (follower != null) {
                follower.replay(reader, writer);
              }
            }));
  }

  private void copy(TableReader reader, TableWriter writer)
      throws IOException, InterruptedException {
    if (isCopied()) {
      return;
    }
    Masks masks = parts.masks();
    TableReader.Handler<byte[]> handler =
        items -> {
          List<Change> puts = new ArrayList<>(items.size());
          for (byte[] item : items) {
            puts.add(Change.put(masks.apply(item)));
          }
          try {
            writer.write(puts);
          } catch (TableWriter.RefusedItemException refused) {
            throw parts.state().selection().hashed().isEmpty() ? refused : refusedHashes(refused);
          }
        };
    if (export != null) {
      ExportCopy.Manifest manifest = export.await(reader.table());
      ScanProgress progress = Objects.requireNonNull(export.progress());
      beginCopy(progress, manifest.items());
      export.read(manifest, progress, parts.permits(), handler);
      return;
    }
    // A cursor is an unmasked key.
    boolean storesKeys = reader.table().keyNames().stream().noneMatch(masks::covers);
    ScanProgress progress = ScanProgress.open(directory.resolve(COPY_FILE), storesKeys);
    beginCopy(
        progress, reader.table().items() * parts.state().selection().sample() / Selection.WHOLE);
    reader.scan(progress, handler);
  }

  private void beginCopy(ScanProgress progress, long items) {
    expectedItems = items;
    copyStartItems = progress.items();
    copyStartNanos = parts.clock().monotonicNanos();
    copy = progress;
  }

  private static IOException refusedHashes(TableWriter.RefusedItemException refused) {
    return new IOException(
        refused.refusal()
            + "; hashes can make an item too large: start a new copy that drops such attributes",
        refused);
  }

  private void watchIdentities() throws IOException, InterruptedException {
    while (true) {
      Thread.sleep(IDENTITY_INTERVAL);
      requireSource();
      requireTarget();
    }
  }

  TableShape requireSource() throws IOException, InterruptedException {
    Remote source = parts.source();
    TableShape table =
        source.require(source.persistentClient(() -> {}), pair.source(), pair.sourceId());
    if (follower != null && !table.streamArn().equals(pair.streamArn())) {
      throw new IOException(
          "the stream of %s was disabled or replaced; %s"
              .formatted(pair.source(), StateDirectory.START_OVER));
    }
    return table;
  }

  TableShape requireTarget() throws IOException, InterruptedException {
    Remote target = parts.target();
    return target.require(target.persistentClient(() -> {}), pair.target(), pair.targetId());
  }

  TableStatus status() {
    ScanProgress progress = copy;
    boolean isCopied = isCopied();
    long items = progress == null ? 0 : progress.items();
    long millis = TimeUnit.NANOSECONDS.toMillis(parts.clock().monotonicNanos() - copyStartNanos);
    long rate =
        isCopied || copyStartNanos == 0 ? 0 : (items - copyStartItems) * 1_000 / (millis + 1);
    OptionalLong lag = follower == null || !isCopied ? OptionalLong.empty() : follower.lagMillis();
    OptionalLong spoolLag = follower == null ? OptionalLong.empty() : follower.captureLagMillis();
    return new TableStatus(
        pair.source(),
        pair.target(),
        isCopied,
        items,
        expectedItems,
        rate,
        rate > 0 && expectedItems > items ? (expectedItems - items) / rate : null,
        lag.isPresent() ? lag.getAsLong() : null,
        spoolLag.isPresent() ? spoolLag.getAsLong() : null,
        follower == null ? 0 : follower.backlogBytes(),
        follower == null ? 0 : follower.applied(),
        parts
            .target()
            .problem()
            .or(parts.source()::problem)
            .or(() -> follower == null ? Optional.empty() : follower.problem())
            .orElse(""),
        isCopied ? "" : progress == null ? "waiting for the export" : isLimited() ? LIMITED : "");
  }

  @Override
  public void close() throws IOException {
    if (follower != null) {
      follower.close();
    }
  }
}
