package dev.partita.backup;

import dev.partita.backup.archiver.Archiver;
import dev.partita.backup.disaster.DatabaseRecorder;
import dev.partita.backup.job.JobType;
import dev.partita.backup.job.Jobs;
import dev.partita.backup.job.Workers;
import dev.partita.backup.owner.OwnerServices;
import dev.partita.backup.pool.Pools;
import dev.partita.engine.metadata.MetadataLeadership;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.TableLoad;
import dev.partita.engine.owner.TableOwners;
import dev.partita.engine.owner.TableOwnership;
import dev.partita.engine.task.Task;
import java.io.IOException;

/** The background work of one leadership of the metadata group. */
final class LeaderWork implements Task {
  private static final long TICK_MILLIS = 250;
  private static final long REVIEW_MILLIS = 60_000;

  /** The heap that justifies one more thread in each pool. */
  private static final long HEAP_BYTES_PER_THREAD = 96L << 20;

  final MetadataLeadership leadership;
  final Jobs jobs;
  final Archiver archiver;
  private final BackupService service;
  private final BackupHost.Extensions extensions;
  private final TableOwners owners;
  private final Workers subscribers;
  private final TablePasses passes;
  private boolean resumed;
  private long reviewedMillis;

  LeaderWork(
      BackupService service,
      BackupHost.Extensions extensions,
      MetadataLeadership leadership,
      TableOwners owners,
      OwnerServices calls,
      Pools pools) {
    int threads = threads();
    this.owners = owners;
    this.passes =
        new TablePasses(service.engine().catalog(), service.engine().groups(), TICK_MILLIS);
    this.service = service;
    this.extensions = extensions;
    this.leadership = leadership;
    this.jobs =
        new Jobs(
            service.engine().systemTable(),
            leadership,
            threads,
            service.failedJobs()::increment,
            owners.isCluster() ? dispatcher(owners, calls) : null,
            pools);
    this.archiver =
        new Archiver(
            service.engine(),
            leadership,
            service.archives(),
            jobs,
            threads,
            service.gaps()::increment,
            new DatabaseRecorder(
                service.engine(), leadership, service.databases(), extensions.database()),
            new Archiver.Owners(owners, calls),
            pools);
    this.subscribers = new Workers("subscriber", threads, leadership, pools);
  }

  static int threads() {
    return Math.clamp(
        Math.round((double) Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_THREAD), 1, 8);
  }

  private static Jobs.Dispatcher dispatcher(TableOwners owners, OwnerServices calls) {
    return (kind, id, tableName) -> {
      boolean isElsewhere = owners.home(tableName) != TableOwners.METADATA_GROUP;
      if (isElsewhere) {
        calls.run(tableName, kind, id);
      }
      return isElsewhere;
    };
  }

  /** Jobs start before the archiver, which must not delete the files that they read. */
  synchronized void resumeOnce() throws IOException {
    if (!resumed) {
      resumeJobs();
      resumed = true;
    }
  }

  private void resumeJobs() throws IOException {
    for (JobType<?> type : extensions.jobTypes(service)) {
      jobs.resume(type);
    }
  }

  /** Starts whatever the catalog and the stored records ask for. */
  @Override
  public long step() throws IOException {
    resumeOnce();
    if (passes.isDue()) {
      visitTables();
    }
    long now = service.engine().serviceClock().wallMillis();
    if (Math.abs(now - reviewedMillis) >= REVIEW_MILLIS) {
      // Also finds jobs whose start was stored although the request timed out.
      resumeJobs();
      archiver.review();
      reviewedMillis = now;
    }
    return TICK_MILLIS;
  }

  private void visitTables() throws IOException {
    archiver.cancelDeposed();
    subscribers.cancelDeposed();
    for (TableDescriptor table : service.engine().catalog().tables().values()) {
      TableOwnership ownership =
          table.derived().subscriptions().isEmpty()
              ? null
              : owners.asMetadataLeader(leadership, table.name());
      if (ownership != null) {
        archiver.follow(table);
        extensions.follow(service, table, subscribers, ownership);
      }
      TableLoad load = table.derived().load();
      if (load != null && !jobs.isRunning(load.jobId())) {
        service.admit(() -> abortIfOrphaned(table, load));
      }
    }
  }

  private boolean abortIfOrphaned(TableDescriptor table, TableLoad load) throws IOException {
    resumeJobs();
    leadership.confirm();
    boolean isOrphan = !jobs.isRunning(load.jobId());
    if (isOrphan) {
      service.engine().loads().abort(table);
    }
    return isOrphan;
  }

  @Override
  public void end() {
    archiver.close();
    jobs.close();
    subscribers.close();
  }
}
