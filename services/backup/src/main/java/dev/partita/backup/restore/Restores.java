package dev.partita.backup.restore;

import dev.partita.backup.BackupOperation;
import dev.partita.backup.BackupService;
import dev.partita.backup.archive.Archives;
import dev.partita.backup.archive.Bookmark;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.Recovery;
import dev.partita.backup.archive.Row;
import dev.partita.backup.archive.Rows;
import dev.partita.backup.disaster.RestoredSettings;
import dev.partita.backup.job.EngineAccess;
import dev.partita.backup.job.JobIds;
import dev.partita.backup.job.JobType;
import dev.partita.backup.job.Jobs;
import dev.partita.backup.job.PermanentFailure;
import dev.partita.engine.controlplane.LoadSize;
import dev.partita.engine.controlplane.TableMaker;
import dev.partita.engine.feed.ItemLoader;
import dev.partita.engine.group.Images;
import dev.partita.engine.group.ItemWrite;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.MetadataLeadership;
import dev.partita.engine.metadata.StreamDescriptor;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.TableLoad;
import dev.partita.engine.metadata.TimeToLive;
import dev.partita.engine.operation.table.schema.CreateTableRequest;
import dev.partita.engine.router.TableCounts;
import dev.partita.model.Item;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.TableStatus;
import dev.partita.model.api.TimeToLiveStatus;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and runs restores. The target stays CREATING until it is complete, or is deleted. */
public final class Restores implements JobType<RestoreJob> {
  private static final Logger LOGGER = LoggerFactory.getLogger(Restores.class);
  private static final int RUNNING_MAX = 50;
  private static final long CHECKPOINT_BYTES = 16 << 20;

  private final BackupService service;
  private final EngineAccess engine;

  public Restores(BackupService service) {
    this.service = service;
    this.engine = service.engine();
  }

  /**
   * Creates the target and starts the job. Call it within {@link BackupService#exclusive}.
   *
   * @param backupArn null for a restore to a point in time
   * @return the response of both restore operations
   */
  public AnswerMembers start(
      Manifest source,
      long time,
      @Nullable String backupArn,
      CreateTableRequest target,
      RestoreJob.Extras extras)
      throws IOException {
    return start(source, time, backupArn, target, extras, UnaryOperator.identity());
  }

  /** The same, and {@code settings} changes the target before it is first stored. */
  public AnswerMembers start(
      Manifest source,
      long time,
      @Nullable String backupArn,
      CreateTableRequest target,
      RestoreJob.Extras extras,
      UnaryOperator<TableDescriptor> settings)
      throws IOException {
    checkAbsent(target.tableName());
    if (backupArn != null && isReading(backupArn)) {
      throw BackupOperation.error(
          ErrorType.BACKUP_IN_USE, "Backup is being used to restore another table: " + backupArn);
    }
    Jobs jobs = service.jobs();
    if (jobs.running(RestoreJob.class).size() >= RUNNING_MAX) {
      throw BackupOperation.error(
          ErrorType.LIMIT_EXCEEDED,
          "Subscriber limit exceeded: Only 50 restore operations can be done simultaneously");
    }
    service.prepare();
    service.encryption().checkReadable(service.archives().files(source.id()));
    long now = engine.serviceClock().wallMillis();
    TableLoad load =
        new TableLoad(
            JobIds.next(now),
            source.table().arn(),
            backupArn,
            engine.serviceClock().translate(source.asOfMillis(time, engine.clock().wallMillis())));
    LoadSize size = RestoreSize.of(source, time, service.archives().files(source.id()));
    TableDescriptor table = engine.loads().create(target, load, size, settings);
    jobs.start(
        this,
        new RestoreJob(
            load.jobId(),
            source.id(),
            time,
            table.name(),
            table.tableId(),
            extras,
            now,
            source.table().itemCount(),
            0,
            0,
            null));
    return new AnswerMembers()
        .add("TableDescription", engine.descriptions().of(table, TableCounts.NONE));
  }

  /** Whether a table is being restored from a backup. */
  public boolean isReading(String backupArn) {
    return engine.catalog().tables().values().stream()
        .map(table -> table.derived().load())
        .anyMatch(load -> load != null && backupArn.equals(load.sourceBackupArn()));
  }

  private void checkAbsent(String name) {
    TableDescriptor present = engine.catalog().find(name);
    if (present == null) {
      return;
    }
    TableLoad load = present.derived().load();
    if (load == null || load.sourceTableArn() == null) {
      throw BackupOperation.error(ErrorType.TABLE_ALREADY_EXISTS, "Table already exists: " + name);
    }
    throw BackupOperation.error(
        ErrorType.TABLE_IN_USE,
        "Table: "
            + name
            + " is already being restored from "
            + (load.sourceBackupArn() == null
                ? "table: " + load.sourceTableArn()
                : "backup: " + load.sourceBackupArn()));
  }

  @Override
  public String kind() {
    return "restore";
  }

  @Override
  public Class<RestoreJob> recordType() {
    return RestoreJob.class;
  }

  @Override
  public void run(RestoreJob job) throws IOException {
    MetadataLeadership leadership = new MetadataLeadership(engine.catalog());
    TableDescriptor table = engine.catalog().find(job.tableId());
    if (table == null || table.status() == TableStatus.DELETING) {
      // After a failover: its request failed and was rolled back, or only its last step was left.
      leadership.confirm();
      fail(job, new PermanentFailure("table " + job.tableName() + " was deleted"));
      LOGGER.info("Ended the restore of table {}, which was deleted", job.tableName());
      return;
    }
    long items = job.loadedItems();
    if (table.derived().load() != null) {
      items = loadUnlessReplaced(job, table);
      // Without fsync, a crash can lose items that the checkpoint counts.
      if (engine.loads().itemCount(table) != items) {
        store(job, 0, 0, null);
        throw new IOException("table " + table.name() + " has lost items; restarting its load");
      }
      engine.loads().finish(table, (maker, derived) -> enable(job, maker, derived));
    }
    store(job, items, engine.serviceClock().wallMillis(), null);
    LOGGER.info("Restored table {} with {} items", job.tableName(), items);
  }

  /**
   * Another database does not know that its files are being read, and deletes them after a merge.
   * The job then continues at its checkpoint with the new files.
   */
  private long loadUnlessReplaced(RestoreJob job, TableDescriptor table) throws IOException {
    Archives archives = service.archives();
    Manifest before =
        archives.own(job.archiveId()) == null ? archives.foreign(job.archiveId()) : null;
    try {
      return load(job, table);
    } catch (PermanentFailure failure) {
      Manifest after = before == null ? null : archives.foreign(job.archiveId());
      if (before != null
          && after != null
          && !after.timeline().runs().equals(before.timeline().runs())) {
        throw new IOException(
            failure.getMessage() + "; its database has changed the archive", failure);
      }
      throw failure;
    }
  }

  private long load(RestoreJob job, TableDescriptor table) throws IOException {
    ItemLoader<String> loader =
        engine.loader(
            table,
            Images.NONE,
            (name, outcome) -> {
              if (outcome instanceof Outcome.Refused refused) {
                throw new PermanentFailure("table " + name + ": " + refused.error().message());
              }
            });
    Bookmark bookmark = new Bookmark(engine, job.id());
    long items = job.loadedItems();
    Rows rows = bookmark.resume(items, service.archives().items(job.archiveId(), job.time()));
    long bytes = 0;
    for (Row row = rows.next(); row != null; row = rows.next()) {
      Item item = Objects.requireNonNull(row.newImage());
      loader.add(
          row.keyIn(table.tableId()),
          new ItemWrite.Put(item, null),
          item.retainedBytes(),
          table.name());
      items++;
      bytes += item.size();
      if (bytes >= CHECKPOINT_BYTES) {
        loader.flush();
        store(job, items, 0, null);
        bookmark.save(items, row);
        bytes = 0;
      }
    }
    loader.flush();
    store(job, items, 0, null);
    return items;
  }

  private DerivedData enable(RestoreJob job, TableMaker maker, DerivedData loaded) {
    RestoreJob.Extras extras = job.extras();
    long now = engine.clock().wallMillis();
    DerivedData derived = loaded;
    if (extras.stream() != null) {
      StreamDescriptor stream = maker.stream(List.of(), extras.stream(), now);
      derived =
          derived.withStreams(
              List.of(
                  RestoredSettings.stream(
                      stream, extras.streamDetails(), job.tableName(), engine.identity())));
    }
    if (extras.timeToLive() != null) {
      derived =
          derived.withTimeToLive(new TimeToLive(extras.timeToLive(), TimeToLiveStatus.ENABLING, 0));
    }
    if (extras.recoveryDays() > 0) {
      derived =
          derived.withSubscriptions(
              List.of(Recovery.enable(extras.recoveryDays(), now).subscription()));
    }
    return derived;
  }

  private void store(RestoreJob job, long loaded, long ended, @Nullable String failure)
      throws IOException {
    service.records(this).update(job.id(), present -> present.with(loaded, ended, failure));
  }

  @Override
  public void fail(RestoreJob job, Exception cause) throws IOException {
    // The target goes first: on a full disk, the record cannot be written before.
    TableDescriptor table = engine.catalog().find(job.tableId());
    if (table != null) {
      engine.loads().abort(table);
    }
    store(
        job,
        job.loadedItems(),
        engine.serviceClock().wallMillis(),
        String.valueOf(cause.getMessage()));
  }
}
