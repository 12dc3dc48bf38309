package dev.partita.migrate.control;

import dev.partita.base.Clock;
import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Name;
import dev.partita.migrate.state.StateDirectory;
import dev.partita.migrate.state.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Passes a job to the process that holds the run lock, and its output back. */
public final class Mailbox {
  private static final long POLL_MILLIS = 50;
  private static final long POLLS_PER_HEARTBEAT_CHECK = 100;
  private static final long RUNNING = -1;

  private final StateDirectory directory;
  private final StateFile<Job> request;
  private final StateFile<Reply> reply;

  /**
   * The output of a job so far.
   *
   * @param failure empty unless it failed
   * @param rehearses false from a process of an earlier release, which verifies instead
   */
  private record Reply(
      String id,
      List<String> results,
      String progress,
      String failure,
      long exitCode,
      @Name("Rehearse") boolean rehearses)
      implements JsonRecord {}

  /** Collects the output of a job for the command that waits for it. */
  public final class Outbox implements Report {
    private final Job job;
    private final List<String> results = new ArrayList<>();
    private String progress = "";
    private boolean hasChanged;

    private Outbox(Job job) {
      this.job = job;
    }

    @Override
    public synchronized void result(String line) {
      results.add(line);
      hasChanged = true;
    }

    @Override
    public synchronized void progress(String line) {
      progress = line;
      hasChanged = true;
    }

    /** Publishes new output. */
    public synchronized void flush() throws IOException, InterruptedException {
      if (hasChanged) {
        end(RUNNING, "");
      }
    }

    /** Publishes the end of the job. */
    public synchronized void end(long exitCode, String failure)
        throws IOException, InterruptedException {
      hasChanged = false;
      reply.write(
          new Reply(job.id(), List.copyOf(results), progress, failure, exitCode, job.rehearses()));
    }
  }

  /** The mailbox of a directory. */
  public Mailbox(StateDirectory directory) {
    this.directory = directory;
    request = new StateFile<>(directory.root().resolve("request.json"), Job.class);
    reply = new StateFile<>(directory.root().resolve("reply.json"), Reply.class);
  }

  /** Removes and returns the waiting job; null if there is none. */
  public @Nullable Job take() throws IOException {
    Job job = request.find();
    if (job != null) {
      Files.deleteIfExists(request.path());
    }
    return job;
  }

  /** Discards a job whose command has ended. */
  public void clear() throws IOException {
    Files.deleteIfExists(request.path());
    Files.deleteIfExists(reply.path());
  }

  /** The output of a job that was taken. */
  public Outbox outbox(Job job) {
    return new Outbox(job);
  }

  /** Sends a job and reports its output. The caller holds the job lock. Returns the exit code. */
  public int call(Job job, Report report, Clock clock) throws IOException, InterruptedException {
    request.write(job);
    int reported = 0;
    String progress = "";
    for (long poll = 1; true; poll++) {
      Thread.sleep(POLL_MILLIS);
      if (poll % POLLS_PER_HEARTBEAT_CHECK == 0) {
        Status status = Status.file(directory).find();
        if (status != null && status.isStale(clock.wallMillis())) {
          report.progress("the process that runs the migration does not respond; still waiting");
        }
      }
      boolean isRunning = directory.isHeld(StateDirectory.Lock.RUN);
      Reply now = reply.find();
      if (now != null && now.id.equals(job.id())) {
        if (job.rehearses() && !now.rehearses) {
          throw new IOException(
              "the running start is of an earlier release and cannot rehearse; stop it, resume it"
                  + " with this release, and run the command again");
        }
        if (!now.progress.equals(progress)) {
          progress = now.progress;
          report.progress(progress);
        }
        now.results.subList(reported, now.results.size()).forEach(report::result);
        reported = now.results.size();
        if (!now.failure.isEmpty()) {
          throw new IOException(now.failure);
        }
        if (now.exitCode != RUNNING) {
          return (int) now.exitCode;
        }
      }
      if (!isRunning) {
        throw new IOException(
            "the migration stopped meanwhile; see partita migrate"
                + " status, then run the command again");
      }
    }
  }
}
