package dev.partita.backup;

import dev.partita.backup.job.EngineAccess;
import dev.partita.backup.job.JobType;
import dev.partita.backup.job.Workers;
import dev.partita.backup.store.ObjectStores;
import dev.partita.base.Scheduler;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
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
  private final Scheduler scheduler;
  private final Extensions extensions;
  private volatile @Nullable BackupService service;
  private volatile long probedLeadership;
  private volatile boolean closed;

  /** What runs on top of the service. */
  public interface Extensions {
    /** The kinds of jobs to resume. */
    List<JobType<?>> jobTypes(BackupService service);

    /** Called regularly on the leader for each table with subscriptions; must not block. */
    void follow(BackupService service, TableDescriptor table, Workers workers);
  }

  public BackupHost(
      EngineAccess engine,
      Supplier<ObjectStores> stores,
      Scheduler scheduler,
      Extensions extensions) {
    this.engine = engine;
    this.stores = stores;
    this.scheduler = scheduler;
    this.extensions = extensions;
  }

  /** Resumes stored work whenever this node leads the metadata group. */
  public void start() {
    scheduler.schedule(this::probe, PROBE_MILLIS);
  }

  private void probe() {
    TableCatalog catalog = engine.catalog();
    long leadership = catalog.leaderships();
    if (closed || service != null) {
      return;
    }
    if (!catalog.isLed() || leadership == probedLeadership) {
      start();
      return;
    }
    boolean followed =
        catalog.tables().values().stream()
            .anyMatch(table -> !table.derived().subscriptions().isEmpty());
    var _ =
        engine
            .systemTable()
            .read(BackupService.USED, BackupService.USED, BackupService.USED)
            .whenComplete((marker, failure) -> {
              if (failure == null) {
                probedLeadership = leadership;
                if (followed || !marker.isEmpty()) {
                  scheduler.execute(this::service);
                }
              }
              start();
            });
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
      present = new BackupService(engine, stores.get(), extensions);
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
    synchronized (this) {
      closed = true;
    }
    BackupService present = service;
    if (present != null) {
      present.close();
    }
  }
}
