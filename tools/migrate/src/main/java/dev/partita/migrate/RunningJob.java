package dev.partita.migrate;

import dev.partita.base.thread.Uninterruptible;
import dev.partita.migrate.control.Job;
import dev.partita.migrate.control.Report;
import dev.partita.migrate.remote.Tasks;
import dev.partita.migrate.state.MigrationState;
import dev.partita.migrate.state.StateDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** A verification, a cut-over or its rehearsal on a thread of its own. */
final class RunningJob {
  private final Report report;
  private final FutureTask<Outcome> task;
  private final Thread thread;

  /**
   * How a job ended.
   *
   * @param next the state to switch to; null to continue unchanged
   */
  record Outcome(int exitCode, @Nullable MigrationState next) {}

  RunningJob(Job job, Leg leg, StateDirectory directory, Report report) {
    this.report = report;
    task = new FutureTask<>(() -> run(job, leg, directory, report));
    thread = Thread.ofVirtual().name("migrate-job").unstarted(task);
    thread.start();
  }

  private static Outcome run(Job job, Leg leg, StateDirectory directory, Report report)
      throws IOException, InterruptedException {
    Duration time = Duration.ofSeconds(job.seconds());
    if (job.rehearses()) {
      return new Outcome(
          new Rehearsal(leg, directory, report).run(time, job.reverses(), job.omissions()), null);
    }
    if (job.finishes()) {
      return new Outcome(
          0, new Cutover(leg, directory, report).run(time, job.reverses(), job.omissions()));
    }
    return new Outcome(
        new Verification(leg, directory, report).run(job.repairs(), time).exitCode(), null);
  }

  Report report() {
    return report;
  }

  boolean isDone() {
    return task.isDone();
  }

  /** The outcome of a job that is done. */
  Outcome outcome() throws IOException {
    if (task.state() == Future.State.SUCCESS) {
      return task.resultNow();
    }
    throw Tasks.explain(task.exceptionNow());
  }

  /** Interrupts the job and waits for its end, also if this thread is interrupted. */
  void cancel() {
    thread.interrupt();
    Uninterruptible.join(thread);
  }
}
