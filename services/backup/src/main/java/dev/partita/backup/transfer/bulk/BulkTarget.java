package dev.partita.backup.transfer.bulk;

import dev.partita.backup.BackupService;
import dev.partita.backup.job.EngineAccess;
import dev.partita.backup.store.ObjectStore;
import dev.partita.backup.transfer.Failure;
import dev.partita.backup.transfer.FileFormat;
import dev.partita.backup.transfer.JobCaller;
import dev.partita.backup.transfer.load.LoadProgress;
import dev.partita.backup.transfer.load.LoadTarget;
import dev.partita.base.Clock;
import dev.partita.engine.feed.Blocking;
import dev.partita.engine.feed.ItemLoader;
import dev.partita.engine.group.Images;
import dev.partita.engine.group.ItemWrite;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.StoredItem;
import dev.partita.engine.index.RowChange;
import dev.partita.engine.metadata.Index;
import dev.partita.engine.metadata.MetadataLeadership;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.itemfile.RecordReader;
import dev.partita.model.CapacityUnits;
import dev.partita.model.Item;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ErrorType;
import dev.partita.model.permission.Permission;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Writes the records of a bulk operation at its rate, and accounts for their outcomes. */
final class BulkTarget implements LoadTarget {
  /** With a rate limit, writes are sent in about this many bursts per second. */
  private static final int BURSTS_PER_SECOND = 10;

  /** The values of a condition can take many megabytes; such writes are not pipelined. */
  private static final int PIPELINED_BYTES_MAX = 1 << 20;

  private record Pending(Origin origin, byte[] key, Item item) {}

  private final BulkOperations operations;
  private final MetadataLeadership leadership;
  private final TableDescriptor table;
  private final Clock clock;
  private final ItemLoader<Pending> loader;
  private final ReportFiles errors;
  private final ReportFiles unmetConditions;
  private final boolean reportsConditions;
  private final Map<String, Long> localBytes;
  private final Map<String, Long> globalBytes;
  private final JobCaller caller;
  private BulkJob job;
  private long tableBytes;
  private long refused;
  private double estimatedUnits;
  private double consumedUnits;
  private long burstNanos;

  /** Ends the job at the next checkpoint, which accounts for the writes in flight. */
  private @Nullable Failure failure;

  BulkTarget(BulkOperations operations, BackupService service, BulkJob job, TableDescriptor table)
      throws IOException {
    this.operations = operations;
    this.caller = new JobCaller(service, job.state());

    this.job = job;
    this.table = table;
    EngineAccess engine = service.engine();
    leadership = new MetadataLeadership(engine.catalog());
    BulkRequest.Output output = job.request().output();
    BulkJob.Written written = job.written();
    ObjectStore store = caller.open(output.target());
    String folder = output.root(engine.identity().accountId(), job.id()) + "-0/output/";
    reportsConditions = output.types().contains("CONDITION_CHECK_FAILURE");
    errors =
        new ReportFiles(
            store, folder + "errors", output.types().contains("ERROR"), written.errorFiles());
    unmetConditions =
        new ReportFiles(
            store,
            folder + "condition-check-failures",
            reportsConditions,
            written.conditionFiles());
    tableBytes = written.tableBytes();
    refused = written.refused();
    localBytes = new TreeMap<>(written.localBytes());
    globalBytes = new TreeMap<>(written.globalBytes());
    clock = engine.clock();
    burstNanos = clock.monotonicNanos();
    loader =
        engine.loader(
            table, new Images(!table.indexes().isEmpty(), false, reportsConditions), this::written);
  }

  /** As on AWS, the job fails once its caller may no longer put items. */
  void authorize() throws IOException {
    caller.require(Permission.of("dynamodb:BulkPutItems", operations.tableArn(job)));
  }

  @Override
  public RecordReader open(InputStream content) throws IOException {
    return job.request().input().format() == FileFormat.ION
        ? RecordReader.ion(content, /* conditions= */ true)
        : RecordReader.json(content, /* conditions= */ true);
  }

  @Override
  public void write(Origin origin, byte[] key, ItemWrite.Put put, int heapBytes)
      throws IOException {
    leadership.confirm();
    loader.add(
        key, put, Math.min(heapBytes, PIPELINED_BYTES_MAX), new Pending(origin, key, put.item()));
    if (heapBytes > PIPELINED_BYTES_MAX) {
      loader.flush();
    }
    estimatedUnits += CapacityUnits.write(put.item().size()) * (1 + table.indexes().size());
    Long unitsMax = job.request().unitsMax();
    if (unitsMax != null && estimatedUnits * BURSTS_PER_SECOND >= unitsMax.doubleValue()) {
      loader.flush();
      long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - burstNanos);
      Blocking.pause(
          Math.max(
              0, (long) Math.ceil(consumedUnits * 1_000 / unitsMax.doubleValue()) - elapsedMillis));
      burstNanos = clock.monotonicNanos();
      estimatedUnits = 0;
      consumedUnits = 0;
    }
  }

  private void written(Pending write, Outcome outcome) throws IOException {
    if (outcome instanceof Outcome.Refused rejection) {
      if (rejection.error().type() != ErrorType.VALIDATION && failure == null) {
        failure = Failure.of(new ApiException(rejection.error()));
      }
      refused++;
      rejected(write.origin, rejection.error().message(), write.item);
      return;
    }
    tableBytes += charge(write.item);
    if (outcome instanceof Outcome.Applied applied) {
      for (Index index : table.indexes()) {
        chargeIndex(
            index,
            index.change(
                table.keySchema(), write.key, StoredItem.itemOf(applied.before()), write.item));
      }
    } else if (reportsConditions && outcome instanceof Outcome.ConditionFailed failed) {
      unmetConditions.add(
          arn(write.origin),
          write.origin.index(),
          "The conditional request failed",
          write.item,
          StoredItem.itemOf(failed.before()));
    }
  }

  private void chargeIndex(Index index, RowChange change) {
    if (!change.isNothing()) {
      long bytes = charge(change.newRow()) + (change.keepsKey() ? 0 : charge(change.oldRow()));
      (index.hasOwnThroughput() ? globalBytes : localBytes).merge(index.name(), bytes, Long::sum);
    }
  }

  /** Counts a write against the rate limit, and returns its billed bytes. */
  private long charge(@Nullable Item row) {
    if (row == null) {
      return 0;
    }
    consumedUnits += CapacityUnits.write(row.size());
    return Math.max(CapacityUnits.WRITE_UNIT_BYTES, row.size());
  }

  @Override
  public void rejected(Origin origin, String message, @Nullable Item item) throws IOException {
    errors.add(arn(origin), origin.index(), message, item, null);
  }

  @Override
  public void stopped(Origin origin, String message) throws IOException {
    errors.add(arn(origin), null, message, null, null);
  }

  private String arn(Origin origin) {
    return BulkManifest.objectArn(job, origin.objectKey());
  }

  @Override
  public boolean checkpoint(LoadProgress progress) throws IOException {
    leadership.confirm();
    loader.flush();
    BulkJob.Written written =
        new BulkJob.Written(
            tableBytes,
            Map.copyOf(localBytes),
            Map.copyOf(globalBytes),
            refused,
            errors.flush(),
            unmetConditions.flush());
    failure = failure != null ? failure : errors.failure();
    failure = failure != null ? failure : unmetConditions.failure();
    job = operations.checkpoint(job, progress, written, failure);
    if (failure != null) {
      return false;
    }
    if (!progress.hasFinished()) {
      authorize();
    }
    // After a change of the indexes, the next pass validates against the new ones.
    return !job.cancelled()
        && operations
            .table(job)
            .derived()
            .indexDefinitions()
            .equals(table.derived().indexDefinitions());
  }
}
