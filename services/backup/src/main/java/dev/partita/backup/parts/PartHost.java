package dev.partita.backup.parts;

import dev.partita.backup.job.EngineAccess;
import dev.partita.backup.job.Job;
import dev.partita.backup.job.JobType;
import dev.partita.backup.job.Jobs;
import dev.partita.backup.job.PermanentFailure;
import dev.partita.backup.job.RecordJson;
import dev.partita.backup.pool.Pools;
import dev.partita.base.Bytes;
import dev.partita.base.Scheduler;
import dev.partita.engine.cluster.PeerMessage;
import dev.partita.engine.owner.TableOwners;
import dev.partita.engine.parts.PartChannel;
import dev.partita.engine.parts.PartContext;
import dev.partita.engine.parts.PartWorker;
import dev.partita.engine.task.Ownership;
import dev.partita.engine.task.Task;
import dev.partita.engine.task.TaskSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Starts divided jobs, and runs the parts that this node is given. Thread-safe. */
public final class PartHost implements AutoCloseable {
  /** The kind of the jobs that scan a base. */
  public static final String SCAN = "base-scan";

  /** A smaller job ends sooner on its coordinator than its parts could be stored. */
  private static final long DIVIDED_BYTES_MIN = 1 << 20;

  /** Scans take turns after each slice, and hold no rows in between. */
  private static final int SCANS_MAX = 64;

  /** The services of this node, which are started if necessary. */
  public interface Local {
    List<JobType<?>> jobTypes();

    /** An attempt to scan a part of an archive's base. Its end may block. */
    Task scan(String archiveId, byte[] checkpoint, PartReports reports) throws IOException;
  }

  /** What all parts of a job have in common. */
  record Subject(String kind, String id) {}

  private final EngineAccess engine;
  private final Local local;
  private final List<PartWorker> workers = new ArrayList<>();
  private final List<Pools.Pool> pools = new ArrayList<>();
  private final PartChannel jobs;
  private final PartChannel scans;
  private volatile boolean isClosed;

  /**
   * Starts to answer other nodes. Its threads start with the first part.
   *
   * @param threads for the parts of jobs, and as many for scans
   */
  public PartHost(
      EngineAccess engine, TableOwners owners, Scheduler scheduler, int threads, Local local) {
    this.engine = engine;
    this.local = local;
    this.jobs =
        owners.partChannel(
            PeerMessage.JOB_PART,
            scheduler,
            worker("job-part", scheduler, threads, threads, this::jobPart));
    this.scans =
        owners.partChannel(
            PeerMessage.SCAN_PART,
            scheduler,
            worker("scan-part", scheduler, threads, SCANS_MAX, this::scanPart));
  }

  private PartWorker worker(
      String name, Scheduler timer, int threads, int runningMax, PartContext.Factory factory) {
    Pools.Pool pool = Pools.OWN.widened(threads).open(name, threads);
    TaskSettings settings = TaskSettings.of(name, pool.scheduler()).interrupting();
    PartWorker worker = new PartWorker(engine.catalog(), timer, settings, runningMax, factory);
    pools.add(pool);
    workers.add(worker);
    return worker;
  }

  /** Whether new jobs may get a plan. */
  public boolean isDistributed() {
    return jobs.isDistributed();
  }

  /** Whether a new job that reads this much gets a plan. */
  public boolean divides(long bytes) {
    return isDistributed() && bytes >= DIVIDED_BYTES_MIN;
  }

  /** Starts the unfinished parts of a {@link JobType} or of a {@link #SCAN}. */
  public <C extends Checkpoint> DividedJob<C> start(
      DividedJob.Description<C> job, Ownership ownership) throws IOException {
    return new DividedJob<>(engine, job.kind().equals(SCAN) ? scans : jobs, job, ownership);
  }

  private Task jobPart(Bytes job, Bytes checkpoint, PartContext context) throws IOException {
    Subject subject = RecordJson.read(job.array(), Subject.class);
    for (JobType<?> type : local.jobTypes()) {
      if (type.kind().equals(subject.kind)) {
        return () -> translating(() -> run(type, subject.id, checkpoint, context));
      }
    }
    throw new IOException("this node cannot run parts of a job of kind " + subject.kind);
  }

  private <J extends Job> long run(
      JobType<J> type, String id, Bytes checkpoint, PartContext context) throws IOException {
    J job = Jobs.records(engine.systemTable(), type).find(id);
    if (job == null || job.endedMillis() != 0) {
      throw new PermanentFailure("job " + id + " has ended");
    }
    type.runPart(job, checkpoint.array(), context);
    return Task.DONE;
  }

  private Task scanPart(Bytes job, Bytes checkpoint, PartContext context) throws IOException {
    String id = RecordJson.read(job.array(), Subject.class).id;
    Task part = local.scan(id, checkpoint.array(), new PartReports(context));
    return new Task() {
      @Override
      public long step() throws IOException {
        return translating(part);
      }

      @Override
      public void end() {
        if (!isClosed) {
          part.end();
        }
      }
    };
  }

  private static long translating(Task step) throws IOException {
    try {
      return step.step();
    } catch (IOException | RuntimeException failure) {
      throw PartFailures.encode(failure);
    }
  }

  @Override
  public void close() {
    isClosed = true;
    workers.forEach(PartWorker::close);
    pools.forEach(pool -> pool.close().run());
  }
}
