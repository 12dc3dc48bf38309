package dev.partita.backup;

import dev.partita.backup.archive.Archives;
import dev.partita.backup.archiver.Archiver;
import dev.partita.backup.job.EngineAccess;
import dev.partita.backup.job.Job;
import dev.partita.backup.job.JobType;
import dev.partita.backup.job.Jobs;
import dev.partita.backup.job.Records;
import dev.partita.backup.job.Workers;
import dev.partita.backup.store.ObjectStores;
import dev.partita.engine.feed.TableFeed;
import dev.partita.engine.metadata.MetadataLeadership;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Archives and jobs. Any node can read them; the metadata leader changes and runs them. */
public final class BackupService {
  /** Kind and key of the record that makes a new leader start this service. */
  static final String USED = "backups-used";

  private static final int REQUEST_THREADS = 8;
  private static final int REQUESTS_MAX = 1_000;
  private static final long TICK_MILLIS = 250;

  /** Work that may block. */
  public interface Call<T> {
    T call() throws IOException;
  }

  private final EngineAccess engine;
  private final ObjectStores stores;
  private final BackupHost.Extensions extensions;
  private final Archives archives;
  private final LongAdder gaps = new LongAdder();
  private final LongAdder failedJobs = new LongAdder();
  private final ReentrantLock admission = new ReentrantLock();
  private final Workers supervisor = new Workers("backup", 1);
  private final ThreadPoolExecutor requests =
      new ThreadPoolExecutor(
          REQUEST_THREADS,
          REQUEST_THREADS,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(REQUESTS_MAX),
          Thread.ofPlatform().daemon().name("backup-request-", 0).factory());
  private volatile @Nullable LeaderWork work;
  private volatile boolean marked;

  BackupService(EngineAccess engine, ObjectStores stores, BackupHost.Extensions extensions) {
    this.engine = engine;
    this.stores = stores;
    this.extensions = extensions;
    this.archives =
        new Archives(
            engine.systemTable(),
            stores,
            engine.serviceClock(),
            id -> {
              LeaderWork present = work;
              if (present != null) {
                present.archiver.wake(id);
              }
            });
  }

  void start() {
    supervisor.ensure("supervisor", () -> this::tick);
  }

  private long tick() throws IOException {
    LeaderWork present = current();
    if (present != null) {
      present.reconcile();
    }
    return TICK_MILLIS;
  }

  /** Ends the work of a past leadership and starts that of the present one, if there is one. */
  private synchronized @Nullable LeaderWork current() throws IOException {
    MetadataLeadership leadership = new MetadataLeadership(engine.catalog());
    boolean leads = !leadership.isOver() && !supervisor.isClosed();
    LeaderWork present = work;
    if (present != null && (!leads || present.leadership.isOver())) {
      work = null;
      present.close();
      present = null;
    }
    if (present == null && leads) {
      present = new LeaderWork(this, extensions, leadership);
      work = present;
    }
    if (present != null) {
      present.resumeOnce();
    }
    return present;
  }

  private LeaderWork leader() throws IOException {
    LeaderWork present = current();
    if (present == null) {
      throw new IOException("the metadata group has no leader");
    }
    return present;
  }

  /** Checks the data format and the object store. Call it before storing a new job or archive. */
  public void prepare() throws IOException {
    TableFeed.checkFormat(engine.catalog());
    stores.require();
    if (!marked) {
      new Records<>(engine.systemTable(), USED, Boolean.class, _ -> 0).insert(USED, true);
      marked = true;
    }
  }

  /**
   * Runs checks and the start of a job atomically. A table created for a load must get its job
   * within the same call; otherwise it is deleted as an orphan. Fails if the metadata leader
   * changes during the call, because the new one may have done that.
   */
  public <T> T exclusive(Call<T> call) throws IOException {
    admission.lock();
    try {
      MetadataLeadership leadership = leadership();
      T result = call.call();
      leadership.confirm();
      return result;
    } finally {
      admission.unlock();
    }
  }

  public EngineAccess engine() {
    return engine;
  }

  public ObjectStores stores() {
    return stores;
  }

  public Archives archives() {
    return archives;
  }

  /** The records of a job type, keyed by job id. */
  public <J extends Job> Records<J> records(JobType<J> type) {
    return Jobs.records(engine.systemTable(), type);
  }

  /** The present leadership; only on the metadata leader. */
  public MetadataLeadership leadership() throws IOException {
    return leader().leadership;
  }

  /** The running jobs; only on the metadata leader. */
  public Jobs jobs() throws IOException {
    return leader().jobs;
  }

  /** The writer of archives; only on the metadata leader. */
  public Archiver archiver() throws IOException {
    return leader().archiver;
  }

  /** The age of each table's latest restorable time; empty unless this node is the leader. */
  public Map<String, Long> recoveryLagMillis() {
    LeaderWork present = work;
    return present == null ? Map.of() : present.archiver.recoveryLagMillis();
  }

  /** Counts the recovery gaps and failed backups that this node has detected. */
  public LongAdder gaps() {
    return gaps;
  }

  /** Counts the jobs that have failed on this node. */
  public LongAdder failedJobs() {
    return failedJobs;
  }

  Executor requests() {
    return requests;
  }

  void close() {
    requests.shutdownNow();
    supervisor.close();
    synchronized (this) {
      LeaderWork present = work;
      if (present != null) {
        present.close();
      }
    }
    stores.close();
  }
}
