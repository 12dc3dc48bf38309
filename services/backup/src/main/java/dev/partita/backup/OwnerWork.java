package dev.partita.backup;

import dev.partita.backup.archiver.ArchiveWorkers;
import dev.partita.backup.job.JobPool;
import dev.partita.backup.job.JobType;
import dev.partita.backup.job.Workers;
import dev.partita.backup.owner.LeaderServices;
import dev.partita.backup.owner.OwnerServices;
import dev.partita.backup.pool.Pools;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.owner.TableOwners;
import dev.partita.engine.owner.TableOwnership;
import dev.partita.engine.task.Ownership;
import java.io.IOException;

/** The background work for the tables that this node owns as the leader of a data group. */
final class OwnerWork implements OwnerServices, AutoCloseable {
  private static final long TICK_MILLIS = 100;

  final ArchiveWorkers archives;
  final JobPool jobs;
  private final BackupService service;
  private final BackupHost.Extensions extensions;
  private final TableOwners owners;
  private final Workers subscribers;
  private final TablePasses passes;
  private final Workers supervisor = new Workers("backup-owner", 1);

  OwnerWork(
      BackupService service,
      BackupHost.Extensions extensions,
      TableOwners owners,
      LeaderServices leader) {
    int threads = LeaderWork.threads();
    this.service = service;
    this.extensions = extensions;
    this.owners = owners;
    this.passes =
        new TablePasses(service.engine().catalog(), service.engine().groups(), TICK_MILLIS);
    this.subscribers = new Workers("subscriber", threads);
    this.jobs =
        new JobPool(
            service.engine().systemTable(),
            new Workers("job", threads),
            service.failedJobs()::increment,
            _ -> {});
    this.archives =
        new ArchiveWorkers(
            new ArchiveWorkers.Parts(
                service.engine(),
                service.archives(),
                owners::asGroupLeader,
                leader,
                jobs::readsNow,
                service.gaps()::increment,
                // The key may have been reset on another node.
                service.encryption()::reload),
            threads,
            Ownership.LOCAL,
            owners,
            Pools.OWN);
  }

  void start() {
    supervisor.ensure("tables", () -> this::step);
  }

  private long step() {
    jobs.cancelDeposed();
    if (!passes.isDue()) {
      return TICK_MILLIS;
    }
    archives.cancelDeposed();
    subscribers.cancelDeposed();
    for (TableDescriptor table : service.engine().catalog().tables().values()) {
      if (table.derived().subscriptions().isEmpty()) {
        continue;
      }
      TableOwnership ownership = owners.asGroupLeader(table.name());
      if (ownership == null) {
        extensions.standBy(table, subscribers);
      } else {
        archives.follow(table);
        extensions.follow(service, table, subscribers, ownership);
      }
    }
    return TICK_MILLIS;
  }

  @Override
  public void wake(String tableName, String id) {
    archives.wake(tableName, id);
  }

  @Override
  public void maintain(String tableName, String id) {
    archives.maintain(tableName, id);
  }

  @Override
  public void purge(String tableName, String id) throws IOException {
    archives.purge(id);
  }

  @Override
  public void recordProgress(String tableName, String id) throws IOException {
    archives.recordProgress(id);
  }

  @Override
  public void run(String tableName, String kind, String id) {
    TableOwnership ownership = owners.asGroupLeader(tableName);
    for (JobType<?> type : extensions.jobTypes(service)) {
      if (ownership != null && type.kind().equals(kind)) {
        jobs.ensure(type, id, ownership);
      }
    }
  }

  @Override
  public void close() {
    supervisor.close();
    archives.close();
    jobs.close();
    subscribers.close();
  }
}
