package dev.partita.backup.archiver;

import dev.partita.backup.archive.ArchiveFiles;
import dev.partita.backup.archive.ArchiveRecord;
import dev.partita.backup.archive.ArchivedTable;
import dev.partita.backup.archive.Archives;
import dev.partita.backup.archive.Dating;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.ProgressFile;
import dev.partita.backup.archive.Recovery;
import dev.partita.backup.archive.Skew;
import dev.partita.backup.archive.TableDetails;
import dev.partita.backup.archive.Timeline;
import dev.partita.backup.disaster.DatabaseRecorder;
import dev.partita.backup.job.EngineAccess;
import dev.partita.backup.job.JobIds;
import dev.partita.backup.job.Jobs;
import dev.partita.backup.job.Workers;
import dev.partita.base.Clock;
import dev.partita.base.ShiftableClock;
import dev.partita.engine.feed.ChangeReader;
import dev.partita.engine.feed.TableFeed;
import dev.partita.engine.metadata.MetadataLeadership;
import dev.partita.engine.metadata.Subscription;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.TableStatus;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps all archives of the database up to date during one leadership of the metadata group. */
public final class Archiver implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(Archiver.class);
  private static final String BACKUP_KIND = "backup";

  /** The owner of an archive that needs work but has no writer. */
  private static final long UNCLAIMED = -1;

  private final EngineAccess engine;
  private final MetadataLeadership leadership;
  private final Archives archives;
  private final Jobs jobs;
  private final Runnable onGap;
  private final @Nullable DatabaseRecorder recorder;
  private final Workers followers;
  private final Workers maintenance;
  private final Map<String, ArchiveWriter> writers = new HashMap<>();

  /** The latest restorable time of each table with recovery, by table id, in monotonic time. */
  private final Map<Integer, Long> restorableMillis = new ConcurrentHashMap<>();

  /** Backups that a request has subscribed for and not yet recorded. */
  private final Set<String> starting = ConcurrentHashMap.newKeySet();

  /** Archives for which a caller waits, so their next upload is not batched. */
  private final Set<String> urgent = ConcurrentHashMap.newKeySet();

  private final Object progressLock = new Object();
  private @Nullable IdleProgress progress;

  /** An archiver whose archives do not name their database. */
  public Archiver(
      EngineAccess engine,
      MetadataLeadership leadership,
      Archives archives,
      Jobs jobs,
      int threads,
      Runnable onGap) {
    this(engine, leadership, archives, jobs, threads, onGap, null);
  }

  public Archiver(
      EngineAccess engine,
      MetadataLeadership leadership,
      Archives archives,
      Jobs jobs,
      int threads,
      Runnable onGap,
      @Nullable DatabaseRecorder recorder) {
    this.recorder = recorder;
    this.engine = engine;
    this.leadership = leadership;
    this.archives = archives;
    this.jobs = jobs;
    this.onGap = onGap;
    this.followers = new Workers("archive", threads, leadership);
    this.maintenance = new Workers("archive-maintenance", threads, leadership);
  }

  /** Starts a backup of the table as it is during this call. */
  public Manifest backUp(TableDescriptor table, String name) throws IOException {
    String id = JobIds.next(clock().wallMillis());
    TableFeed feed = engine.feed(table);
    starting.add(id);
    try {
      feed.subscribe(new Subscription(id, BACKUP_KIND, /* oldImages= */ true, Map.of()));
      Manifest backup = begin(feed, id, Manifest.Kind.USER, name);
      leadership.confirm();
      return backup;
    } finally {
      starting.remove(id);
      follow(feed.table());
    }
  }

  private Manifest begin(TableFeed feed, String id, Manifest.Kind kind, String name)
      throws IOException {
    identify();
    // Opening the reader proves that every partition records changes before the cut. Its time
    // may come from the group of a retired partition, whose clock may be ahead.
    ChangeReader reader = feed.changes(id);
    TableDescriptor table = feed.table();
    Recovery recovery = Recovery.of(table);
    long requested = groupClock().wallMillis();
    long cut = feed.cut(reader.since());
    Manifest manifest =
        new Manifest(
            id,
            kind,
            name,
            Manifest.State.OPEN,
            describe(table, reader),
            recovery == null ? 0 : recovery.days(),
            catalog().format() < Skew.FORMAT
                ? Timeline.from(cut)
                : Dating.start(cut, requested, groupClock().wallMillis()));
    if (!archives.records().insert(id, new ArchiveRecord(manifest, UNCLAIMED, 0, null))) {
      throw new IOException("another leader has started archive " + id);
    }
    return manifest;
  }

  /** The archive of a subscription; null for a backup that is deleted or whose request failed. */
  @Nullable Manifest adopt(TableFeed feed, Subscription subscription) throws IOException {
    Manifest manifest = archives.own(subscription.id());
    if (manifest != null) {
      return manifest;
    }
    leadership.confirm();
    return subscription.kind().equals(Recovery.KIND)
        ? begin(
            feed, subscription.id(), Manifest.Kind.RECOVERY, Recovery.of(subscription).windowId())
        : null;
  }

  /** Follows the subscriptions of a table that are not followed yet. Does not block. */
  public void follow(TableDescriptor table) {
    for (Subscription subscription : table.derived().subscriptions()) {
      String id = subscription.id();
      if (subscription.kind().equals(Recovery.KIND)
          || (subscription.kind().equals(BACKUP_KIND) && !starting.contains(id))) {
        followers.ensure(id, () -> new Follower(this, engine.feed(table), table.tableId(), id));
        if (table.status() == TableStatus.DELETING) {
          wake(id);
        }
      }
    }
  }

  /** Finds the archives that have expired or were left unfinished. */
  public void review() throws IOException {
    restorableMillis.keySet().removeIf(tableId -> catalog().find(tableId) == null);
    List<String> orphans = new ArrayList<>();
    DatabaseRecorder.Review review = recorder == null ? null : recorder.review();
    archives
        .records()
        .forEach(record -> {
          Manifest manifest = record.manifest();
          if (review != null) {
            review.add(manifest);
          }
          if (manifest.state() == Manifest.State.OPEN && feed(manifest) == null) {
            orphans.add(manifest.id());
          } else if (record.owner() != 0 || retention().isExpired(manifest)) {
            maintain(manifest.id());
          }
        });
    if (review != null) {
      Workers.Step recording = review.finish();
      maintenance.ensure("database", () -> recording);
    }
    // A deposed leader does not know the newest subscriptions.
    for (String id : orphans) {
      leadership.confirm();
      seal(id);
    }
  }

  /** The age of the latest restorable time, by table name. Does not block. */
  public Map<String, Long> recoveryLagMillis() {
    Map<String, Long> lags = new TreeMap<>();
    restorableMillis.forEach((tableId, millis) -> {
      TableDescriptor table = catalog().find(tableId);
      if (table == null || Recovery.of(table) == null) {
        restorableMillis.remove(tableId);
      } else {
        lags.put(table.name(), monotonicMillis() - millis);
      }
    });
    return lags;
  }

  /** Updates the lag. After a gap it keeps growing until the new archive is restorable. */
  void observe(int tableId, Manifest manifest) {
    if (manifest.kind() == Manifest.Kind.RECOVERY) {
      long wall = groupClock().wallMillis();
      long monotonic = monotonicMillis();
      long age = wall - manifest.asOfMillis(manifest.time(), wall);
      // A time that is slightly in the future counts from now.
      restorableMillis.merge(
          tableId,
          Math.min(monotonic, monotonic - age),
          (before, now) -> manifest.timeline().isRestorable() ? now : before);
    }
  }

  long monotonicMillis() {
    return groupClock().monotonicNanos() / 1_000_000;
  }

  /** Uploads the changes of an archive now. */
  public void wake(String id) {
    urgent.add(id);
    followers.wake(id);
  }

  boolean takeUrgency(String id) {
    return urgent.remove(id);
  }

  /** Where an archive reports that its table is idle; null if it must upload manifests. */
  @Nullable IdleProgress progress(Manifest manifest) throws IOException {
    TableDetails details = manifest.table().details();
    if (details == null
        || manifest.kind() == Manifest.Kind.USER
        || catalog().format() < ProgressFile.FORMAT) {
      return null;
    }
    synchronized (progressLock) {
      if (progress == null) {
        ProgressFile file =
            new ProgressFile(archives.files(manifest.id()).store(), details.database());
        progress = new IdleProgress(file, this::monotonicMillis);
      }
      return progress;
    }
  }

  int tablesWithRecovery() {
    return restorableMillis.size();
  }

  /** Deletes an archive; its files go when no job reads them. */
  public void delete(String id) throws IOException {
    try {
      archives
          .records()
          .update(
              id,
              record ->
                  new ArchiveRecord(
                      record.manifest().with(Manifest.State.DELETED),
                      UNCLAIMED,
                      record.version(),
                      record.copy()));
    } catch (IOException unwritable) {
      // A database with a full disk accepts only deletions.
      if (isPinned(id)) {
        throw unwritable;
      }
      purge(id);
    }
    wake(id);
    maintain(id);
  }

  /** Ends an archive that cannot continue, and reports the gap. Needs no object store. */
  void interrupt(String id, String reason) throws IOException {
    Manifest manifest = archives.own(id);
    if (manifest == null || manifest.state() != Manifest.State.OPEN) {
      return;
    }
    if (manifest.kind() == Manifest.Kind.USER) {
      LOGGER.error("Backup {} failed and is deleted: {}", manifest.backupArn(), reason);
    } else {
      LOGGER.error(
          "Point-in-time recovery of table {} has a gap after {}: {}",
          manifest.table().name(),
          Instant.ofEpochMilli(manifest.asOfMillis(manifest.time(), groupClock().wallMillis())),
          reason);
    }
    onGap.run();
    seal(id);
  }

  private void seal(String id) throws IOException {
    archives
        .records()
        .update(
            id,
            record -> {
              Manifest manifest = record.manifest();
              return manifest.state() != Manifest.State.OPEN
                  ? record
                  : record.with(
                      manifest.with(
                          manifest.timeline().isRestorable()
                              ? Manifest.State.SEALED
                              : Manifest.State.DELETED));
            });
    wake(id);
    maintain(id);
  }

  void maintain(String id) {
    maintenance.ensure(id, () -> new Maintenance(this, id));
    maintenance.wake(id);
  }

  /** Records that a sealed archive needs no further work. */
  void settle(String id) throws IOException {
    release(id);
    archives
        .records()
        .update(
            id,
            record ->
                record.manifest().state() == Manifest.State.SEALED
                    ? new ArchiveRecord(record.manifest(), 0, record.version(), record.copy())
                    : record);
  }

  /** Deletes all files, then the record. It writes nothing, so it works on full disks. */
  void purge(String id) throws IOException {
    ArchiveWriter writer = release(id);
    if (writer != null) {
      writer.depose();
    }
    ArchiveFiles files = archives.files(id);
    files.delete(files.listManifests());
    files.delete(files.listData());
    Manifest manifest = archives.own(id);
    IdleProgress idle = manifest == null ? null : progress(manifest);
    if (idle != null) {
      idle.remove(id);
    }
    archives.records().delete(id);
  }

  ArchiveWriter writer(String id) throws IOException {
    identify();
    ArchiveWriter writer = claim(id);
    writer.verify(reason -> interrupt(id, reason));
    return writer;
  }

  private synchronized ArchiveWriter claim(String id) throws IOException {
    ArchiveWriter writer = writers.get(id);
    if (writer == null || writer.isDeposed()) {
      leadership.confirm();
      writer = new ArchiveWriter(archives, id);
      writers.put(id, writer);
    }
    return writer;
  }

  synchronized @Nullable ArchiveWriter release(String id) {
    urgent.remove(id);
    return writers.remove(id);
  }

  /** The feed that an archive subscribes to; null if the subscription has ended. */
  @Nullable TableFeed feed(Manifest manifest) {
    TableDescriptor table = catalog().find(manifest.table().name());
    return table == null || table.derived().subscription(manifest.id()) == null
        ? null
        : engine.feed(table);
  }

  ArchivedTable describe(TableDescriptor table, ChangeReader reader) {
    return ArchivedTable.of(
        table,
        engine.identity(),
        reader.itemCount(),
        reader.itemBytes(),
        recorder == null ? null : recorder.id());
  }

  private void identify() throws IOException {
    if (recorder != null) {
      recorder.identify();
    }
  }

  /** The step that stores the database's record as of this call or later. */
  Workers.Step saveDatabase() {
    return recorder == null ? () -> Workers.DONE : recorder.saveOnce();
  }

  boolean isPinned(String id) {
    return jobs.reads(id);
  }

  boolean isBeingRead(String id) {
    return jobs.readsNow(id);
  }

  Retention retention() {
    return new Retention(catalog(), clock());
  }

  Archives archives() {
    return archives;
  }

  TableCatalog catalog() {
    return engine.catalog();
  }

  /** The clock of the groups, which test controls do not shift. */
  Clock groupClock() {
    return engine.clock();
  }

  ShiftableClock clock() {
    return engine.serviceClock();
  }

  @Override
  public void close() {
    followers.close();
    maintenance.close();
  }
}
