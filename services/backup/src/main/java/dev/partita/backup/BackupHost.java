package dev.partita.backup;

import dev.partita.backup.disaster.DatabaseSource;
import dev.partita.backup.encryption.ArchiveEncryption;
import dev.partita.backup.encryption.EncryptionSettings;
import dev.partita.backup.job.EngineAccess;
import dev.partita.backup.job.JobType;
import dev.partita.backup.job.Workers;
import dev.partita.backup.store.ObjectStores;
import dev.partita.base.Scheduler;
import dev.partita.base.retry.Backoff;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.task.Task;
import dev.partita.engine.task.TaskContext;
import dev.partita.engine.task.TaskRunner;
import dev.partita.engine.task.TaskSettings;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ErrorType;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Hosts the backup features on a node. Their threads and libraries start on first use. */
public final class BackupHost implements AutoCloseable {
  private static final long PROBE_MILLIS = 500;

  private final EngineAccess engine;
  private final Supplier<ObjectStores> stores;
  private final EncryptionSettings encryption;
  private final Scheduler scheduler;
  private final Extensions extensions;
  private final TaskRunner<Task> probes;
  private volatile @Nullable BackupService service;
  private boolean closed;

  /** What runs on top of the service. */
  public interface Extensions {
    /** The kinds of jobs to resume. */
    List<JobType<?>> jobTypes(BackupService service);

    /** Called regularly on the leader for each table with subscriptions; must not block. */
    void follow(BackupService service, TableDescriptor table, Workers workers);

    /** What a disaster recovery needs besides the tables. */
    default DatabaseSource database() {
      return DatabaseSource.NONE;
    }
  }

  public BackupHost(
      EngineAccess engine,
      Supplier<ObjectStores> stores,
      Scheduler scheduler,
      Extensions extensions) {
    this(engine, stores, EncryptionSettings.NONE, scheduler, extensions);
  }

  public BackupHost(
      EngineAccess engine,
      Supplier<ObjectStores> stores,
      EncryptionSettings encryption,
      Scheduler scheduler,
      Extensions extensions) {
    this.engine = engine;
    this.encryption = encryption;
    this.stores = stores;
    this.scheduler = scheduler;
    this.extensions = extensions;
    this.probes =
        new TaskRunner<>(
            TaskSettings.of("backup-probe", scheduler)
                .withBackoff(new Backoff(PROBE_MILLIS, PROBE_MILLIS)),
            engine.catalog().taskOwner(),
            (_, context) -> () -> probe(context));
  }

  /** Resumes stored work whenever this node leads the metadata group. */
  public void start() {
    if (encryption.keyFile() != null) {
      service(); // Every node checks its key, not only the leader.
    }
    // The delay keeps the probe out of the server's start time.
    scheduler.schedule(probes::start, PROBE_MILLIS);
  }

  /** Starts the service if a leader finds that the database has used it. */
  private long probe(TaskContext context) {
    if (service != null) {
      return Task.DONE;
    }
    return context.await(
        engine.systemTable().read(BackupService.USED, BackupService.USED, BackupService.USED),
        marker -> {
          if (!marker.isEmpty() || hasSubscriptions()) {
            service();
          }
          return Task.DONE;
        });
  }

  private boolean hasSubscriptions() {
    return engine.catalog().tables().values().stream()
        .anyMatch(table -> !table.derived().subscriptions().isEmpty());
  }

  public EngineAccess engine() {
    return engine;
  }

  /** The service, which is started if necessary. */
  public synchronized BackupService service() {
    if (closed) {
      throw new ApiException(new ApiError(ErrorType.SERVICE_UNAVAILABLE, "The server is stopping"));
    }
    BackupService present = service;
    if (present == null) {
      present =
          new BackupService(
              engine, new ArchiveEncryption(engine, stores.get(), encryption), extensions);
      present.start();
      service = present;
    }
    return present;
  }

  /** The service; null if nothing has used it on this node. */
  public @Nullable BackupService serviceIfStarted() {
    return service;
  }

  @Override
  public void close() {
    probes.close();
    synchronized (this) {
      closed = true;
    }
    BackupService present = service;
    if (present != null) {
      present.close();
    }
  }
}
