package dev.partita.backup.job;

import dev.partita.backup.store.ObjectStoreException;
import dev.partita.engine.metadata.MetadataLeadership;
import dev.partita.engine.system.SystemTable;
import dev.partita.model.api.ApiException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the persisted jobs during one leadership of the metadata group. */
public final class Jobs implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(Jobs.class);
  private static final Duration RETENTION = Duration.ofDays(90);

  /** Attempts without progress before a job fails: at least ten minutes with the backoff. */
  private static final int ATTEMPTS_MAX = 160;

  private static final long YIELD_MILLIS = 50;
  private static final long WAIT_MILLIS = 1_000;

  private final SystemTable table;
  private final MetadataLeadership leadership;
  private final Workers workers;
  private final Map<String, Job> executing = new ConcurrentHashMap<>();
  private final Runnable onFailure;
  private final Map<String, Job> running = new ConcurrentHashMap<>();

  public Jobs(SystemTable table, MetadataLeadership leadership, int threads, Runnable onFailure) {
    this.leadership = leadership;
    this.table = table;
    this.workers = new Workers("job", threads, leadership);
    this.onFailure = onFailure;
  }

  /** The records of a job type, keyed by job id. Usable on any node. */
  public static <J extends Job> Records<J> records(SystemTable table, JobType<J> type) {
    return new Records<>(
        table,
        type.kind(),
        type.recordType(),
        job -> job.endedMillis() == 0 ? 0 : RETENTION.plusMillis(job.endedMillis()).toSeconds());
  }

  /** Stores a new job and starts it. */
  public <J extends Job> void start(JobType<J> type, J job) throws IOException {
    if (!records(table, type).insert(job.id(), job)) {
      throw new IOException("job id " + job.id() + " is taken");
    }
    launch(type, job);
  }

  /** Starts the stored jobs that have not ended, unless they run already. */
  public <J extends Job> void resume(JobType<J> type) throws IOException {
    records(table, type).list(job -> job.endedMillis() == 0).forEach(job -> launch(type, job));
  }

  private <J extends Job> void launch(JobType<J> type, J job) {
    running.put(job.id(), job);
    workers.ensure(job.id(), () -> new Runner<>(type, job.id()));
    workers.wake(job.id());
  }

  /** The unfinished jobs of a class, as they were when they were started. */
  public <J extends Job> List<J> running(Class<J> type) {
    return running.values().stream().filter(type::isInstance).map(type::cast).toList();
  }

  public boolean isRunning(String id) {
    return running.containsKey(id);
  }

  /** Whether an unfinished job reads an archive. */
  public boolean reads(String archiveId) {
    return running.values().stream().anyMatch(job -> archiveId.equals(job.archiveId()));
  }

  /** Whether a job may have the files of an archive open. */
  public boolean readsNow(String archiveId) {
    return executing.values().stream().anyMatch(job -> archiveId.equals(job.archiveId()));
  }

  private final class Runner<J extends Job> implements Workers.Step {
    private final JobType<J> type;
    private final String id;
    private @Nullable J previous;
    private int attempts;
    private boolean reported;

    Runner(JobType<J> type, String id) {
      this.type = type;
      this.id = id;
    }

    @Override
    public long run() throws IOException {
      J job = unfinished();
      if (job == null) {
        return Workers.DONE;
      }
      attempts = job.equals(previous) ? attempts + 1 : 1;
      previous = job;
      executing.put(id, job);
      try {
        type.run(job);
        attempts = 0;
      } catch (NotReadyException waiting) {
        attempts = 0;
        return WAIT_MILLIS;
      } catch (IOException | RuntimeException failure) {
        if (workers.isClosed() || (isTransient(failure) && attempts < ATTEMPTS_MAX)) {
          throw failure;
        }
        fail(failure);
      } finally {
        executing.remove(id);
      }
      return unfinished() == null ? Workers.DONE : YIELD_MILLIS;
    }

    private @Nullable J unfinished() throws IOException {
      J job = records(table, type).find(id);
      if (job == null || job.endedMillis() != 0) {
        running.remove(id);
        return null;
      }
      return job;
    }

    private void fail(Exception failure) throws IOException {
      J job = unfinished();
      if (job == null) {
        return;
      }
      // On a deposed leader, the next leader's progress looks like a failure.
      leadership.confirm();
      if (!reported) {
        reported = true;
        boolean expected = failure instanceof IOException || failure instanceof ApiException;
        LOGGER
            .atError()
            .setCause(expected ? null : failure)
            .log(
                "Job {} {} failed: {}",
                type.kind(),
                id,
                String.valueOf(failure.getMessage()).replaceAll("\\p{Cc}", "?"));
        onFailure.run();
      }
      type.fail(job, failure);
    }
  }

  private static boolean isTransient(Exception failure) {
    return failure instanceof IOException
        && !(failure instanceof PermanentFailure || failure instanceof ObjectStoreException);
  }

  @Override
  public void close() {
    workers.close();
  }
}
