package dev.partita.migrate;

import dev.partita.base.Omissions;
import dev.partita.base.lock.LockedFile;
import dev.partita.migrate.control.Job;
import dev.partita.migrate.control.Mailbox;
import dev.partita.migrate.control.Report;
import dev.partita.migrate.control.Status;
import dev.partita.migrate.control.TableStatus;
import dev.partita.migrate.follow.Follower;
import dev.partita.migrate.plan.TableSetup;
import dev.partita.migrate.state.MigrationState;
import dev.partita.migrate.state.StateDirectory;
import dev.partita.migrate.state.TablePair;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The loop of the process that holds the run lock: it publishes the status and runs jobs. */
final class Supervisor {
  private static final long TICK_MILLIS = 50;
  private static final long STATUS_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final StateDirectory directory;
  private final Migration.Context context;
  private final Report report;
  private final Mailbox mailbox;
  private Leg leg;
  private MigrationState state;
  private @Nullable RunningJob job;
  private long statusDueNanos;
  private long progressDueNanos;
  private List<String> lastProgress = List.of();
  private String lastState = "";

  /** Takes over a leg, which {@link #run} closes. */
  Supervisor(StateDirectory directory, Migration.Context context, Leg leg) {
    this.directory = directory;
    this.context = context;
    this.report = context.report();
    this.leg = leg;
    state = leg.parts().state();
    mailbox = new Mailbox(directory);
    statusDueNanos = context.clock().monotonicNanos();
    progressDueNanos = statusDueNanos;
  }

  /**
   * Runs until the migration is finished or fails, or the thread is interrupted.
   *
   * @param omissions for the end of a single copy, which has no {@code finish}
   */
  int run(Omissions omissions) throws IOException, InterruptedException {
    return supervise(() -> follow(omissions));
  }

  /**
   * Runs for the duration of a job, and on if the job reverses the direction.
   *
   * @param jobLock is released when the job has ended
   */
  int runJob(Job own, LockedFile jobLock) throws IOException, InterruptedException {
    return supervise(() -> {
      RunningJob running = new RunningJob(own, leg, directory, report);
      job = running;
      while (!running.isDone()) {
        tick();
      }
      int exitCode = conclude(running);
      job = null;
      jobLock.close();
      return own.finishes() && own.reverses() ? follow(own.omissions()) : exitCode;
    });
  }

  private int follow(Omissions omissions) throws IOException, InterruptedException {
    while (!state.isFinished()) {
      tick();
      serveJobs();
      completeSingleCopy(omissions);
    }
    return 0;
  }

  @FunctionalInterface
  private interface Loop {
    int run() throws IOException, InterruptedException;
  }

  private int supervise(Loop loop) throws IOException, InterruptedException {
    try {
      leg.startApplying();
      return loop.run();
    } catch (JobFailedException failed) {
      throw failed;
    } catch (IOException failed) {
      try {
        publish(String.valueOf(failed.getMessage()));
      } catch (IOException alsoFailed) {
        failed.addSuppressed(alsoFailed);
      }
      throw failed;
    } finally {
      cancelJob();
      leg.close();
    }
  }

  /** A job failed, and the migration did not. */
  private static final class JobFailedException extends IOException {
    private static final long serialVersionUID = 1L;

    JobFailedException(IOException cause) {
      super(cause.getMessage(), cause);
    }
  }

  private void tick() throws IOException, InterruptedException {
    leg.requireWorking();
    long now = context.clock().monotonicNanos();
    if (!state.isFinished() && now - statusDueNanos >= 0) {
      statusDueNanos = now + STATUS_NANOS;
      Status status = publish("");
      if (!status.state().equals(lastState) || now - progressDueNanos >= 0) {
        progressDueNanos = now + PROGRESS_NANOS;
        lastState = status.state();
        List<String> lines = status.tables().stream().map(TableStatus::text).toList();
        lines.stream().filter(line -> !lastProgress.contains(line)).forEach(report::progress);
        lastProgress = lines;
      }
    }
    Thread.sleep(TICK_MILLIS);
  }

  private Status publish(String failure) throws IOException, InterruptedException {
    List<TableStatus> tables = leg.tables().stream().map(TableMigration::status).toList();
    Status status = Status.of(state, tables, failure, context.clock().wallMillis());
    Status.file(directory).write(status);
    return status;
  }

  private void serveJobs() throws IOException, InterruptedException {
    Job next = mailbox.take();
    if (next != null) {
      cancelJob();
      job = new RunningJob(next, leg, directory, mailbox.outbox(next));
    }
    RunningJob running = job;
    if (running == null || !(running.report() instanceof Mailbox.Outbox outbox)) {
      return;
    }
    if (!directory.isHeld(StateDirectory.Lock.JOB)) {
      cancelJob();
    } else if (!running.isDone()) {
      outbox.flush();
    } else {
      job = null;
      try {
        outbox.end(conclude(running), "");
      } catch (JobFailedException failed) {
        outbox.end(1, String.valueOf(failed.getMessage()));
      }
    }
  }

  private void cancelJob() {
    if (job != null) {
      job.cancel();
      leg.followers().forEach(Follower::release);
      job = null;
    }
  }

  /** Makes the switch that a finished job asks for, and returns its exit code. */
  private int conclude(RunningJob done) throws IOException, InterruptedException {
    RunningJob.Outcome outcome;
    Leg reverse = null;
    try {
      outcome = done.outcome();
      if (outcome.next() != null && outcome.next().follows()) {
        reverse = Leg.begin(context.parts(outcome.next()), directory);
      }
    } catch (IOException failed) {
      leg.followers().forEach(Follower::release);
      throw new JobFailedException(failed);
    }
    if (outcome.next() == null) {
      leg.followers().forEach(Follower::release);
    } else {
      List<String> lines = switchTo(outcome.next(), reverse);
      lines.forEach(done.report()::result);
      if (done.report() instanceof Mailbox.Outbox) {
        lines.forEach(report::result);
      }
    }
    return outcome.exitCode();
  }

  private void completeSingleCopy(Omissions omissions) throws IOException, InterruptedException {
    if (!state.selection().once() || job != null || !leg.isCopied()) {
      return;
    }
    Leg.Parts parts = leg.parts();
    new TableSetup(parts.source(), parts.target(), report::result)
        .complete(state, omissions, false);
    leg.tables().forEach(table -> report.result(table.status().text()));
    parts
        .masks()
        .matches()
        .forEach((path, count) ->
            report.result("masked %s values of %s in this run".formatted(count, path)));
    switchTo(state.finished(), null).forEach(report::result);
  }

  /** Stops the present direction, commits the next state, and returns what to tell the user. */
  private List<String> switchTo(MigrationState next, @Nullable Leg reverse)
      throws IOException, InterruptedException {
    MigrationState before = state;
    Leg old = leg;
    leg = reverse == null ? old : reverse;
    old.close();
    directory.state().write(next);
    state = next;
    StateDirectory.delete(directory.tables(before.isReversed()));
    publish("");
    List<String> lines = new ArrayList<>();
    if (reverse != null) {
      reverse.startApplying();
      lines.add(
          "reversed: point the applications at %s; its changes flow back while the migration runs"
              .formatted(before.target().url()));
    } else if (before.follows()) {
      before.tables().stream()
          .filter(TablePair::ownsStream)
          .forEach(pair -> lines.add(pair.source() + ": the source's stream is still enabled"));
      lines.add(
          (before.isReversed() ? "finished: both sides are equal; to go back, " : "finished: ")
              + "point the applications at "
              + before.target().url());
    } else {
      lines.add("finished");
    }
    return lines;
  }
}
