package dev.partita.migrate;

import dev.partita.base.Clock;
import dev.partita.base.lock.LockedFile;
import dev.partita.migrate.control.Job;
import dev.partita.migrate.control.Mailbox;
import dev.partita.migrate.control.Report;
import dev.partita.migrate.control.Status;
import dev.partita.migrate.plan.PlanReport;
import dev.partita.migrate.plan.Preflight;
import dev.partita.migrate.plan.Request;
import dev.partita.migrate.plan.SchemaReader;
import dev.partita.migrate.plan.TablePlan;
import dev.partita.migrate.plan.TableSetup;
import dev.partita.migrate.remote.Connector;
import dev.partita.migrate.remote.Remote;
import dev.partita.migrate.state.DamagedStateException;
import dev.partita.migrate.state.MigrationState;
import dev.partita.migrate.state.Pace;
import dev.partita.migrate.state.StateDirectory;
import dev.partita.migrate.state.TablePair;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The commands of a migration. Each returns its exit code, throws {@link IOException} with the
 * cause and the next step, and stops when its thread is interrupted.
 */
public record Migration(StateDirectory directory, Context context) {
  /** What the commands need from their program. */
  public record Context(Connector connector, SchemaReader schemas, Report report, Clock clock) {
    Leg.Parts parts(MigrationState state) throws IOException {
      return Leg.Parts.of(state, connector, clock);
    }
  }

  /** Checks a new migration and prints its plan. */
  public static int plan(Request given, Context context) throws IOException, InterruptedException {
    Request request = withDefaults(given);
    Remote source = new Remote("source", request.from(), context.connector);
    Remote target = new Remote("target", request.to(), context.connector);
    Preflight.Result checks = new Preflight(request, source, target, context.schemas).run();
    if (!checks.tables().isEmpty()) {
      PlanReport plan = new PlanReport(request, checks.tables(), source, target);
      plan.summary().forEach(context.report::result);
      plan.policies().forEach(context.report::result);
      context.report.result(
          "Not checked, since a check would be a change: creating and updating tables.");
    }
    return refuse(checks, request, context.report) ? 1 : 0;
  }

  private static Request withDefaults(Request request) throws IOException {
    if (request.from().url().isEmpty()
        || request.to().url().isEmpty()
        || request.tables().isEmpty()) {
      throw new IOException("no migration has begun yet: give --from, --to and at least one table");
    }
    return new Request(
        request.from(),
        request.to(),
        request.tables(),
        request.pace().orElse(Pace.DEFAULT),
        request.selection(),
        request.enablesStreams(),
        request.allowsUnseen(),
        request.omissions());
  }

  private static boolean refuse(Preflight.Result checks, Request request, Report report)
      throws IOException {
    checks.problems().forEach(problem -> report.progress("partita migrate: " + problem));
    request.omissions().check(checks.leftOut(), report::progress);
    return !checks.problems().isEmpty();
  }

  /** Begins or resumes the migration, and runs it until it is finished. */
  public int start(Request request) throws IOException, InterruptedException {
    if (directory.state().find() == null) {
      if (Files.exists(Status.file(directory).path())) {
        throw new DamagedStateException(directory.state().path() + " is missing");
      }
      var _ = withDefaults(request);
      directory.create();
    }
    try (LockedFile lock = directory.tryLock(StateDirectory.Lock.RUN)) {
      if (lock == null) {
        throw new IOException("another process is running the migration in " + directory.root());
      }
      new Mailbox(directory).clear();
      MigrationState stored = directory.state().find();
      if (stored == null) {
        Leg leg = begin(withDefaults(request));
        return leg == null ? 1 : new Supervisor(directory, context, leg).run(request.omissions());
      }
      MigrationState state = Resumption.merge(stored, request, context);
      if (state.isFinished()) {
        context.report.result(
            "finished: this migration is over; a new one needs a new state directory");
        return 0;
      }
      if (!state.equals(stored)) {
        directory.state().write(state);
      }
      return resume(state).run(request.omissions());
    }
  }

  /** Returns null if the checks fail. Until the state is stored, no item is copied. */
  private @Nullable Leg begin(Request request) throws IOException, InterruptedException {

    Remote source = new Remote("source", request.from(), context.connector);
    Remote target = new Remote("target", request.to(), context.connector);
    Preflight.Result checks = new Preflight(request, source, target, context.schemas).run();
    if (refuse(checks, request, context.report)) {
      return null;
    }
    new PlanReport(request, checks.tables(), source, target)
        .summary()
        .forEach(context.report::progress);
    TableSetup setup = new TableSetup(source, target, context.report::progress);
    List<TablePair> pairs = new ArrayList<>();
    for (TablePlan table : checks.tables()) {
      pairs.add(setup.prepare(table, !request.selection().once()));
    }
    MigrationState state =
        new MigrationState(
            request.from(),
            request.to(),
            request.pace(),
            request.selection(),
            pairs,
            false,
            false,
            checks.leftOut());
    Leg leg = Leg.begin(context.parts(state), directory);
    try {
      directory.state().write(state);
    } catch (IOException | InterruptedException failed) {
      leg.close();
      throw failed;
    }
    return leg;
  }

  private Supervisor resume(MigrationState state) throws IOException, InterruptedException {
    StateDirectory.delete(directory.scratch());
    StateDirectory.delete(directory.tables(!state.isReversed()));
    try {
      return new Supervisor(directory, context, Leg.resume(context.parts(state), directory));
    } catch (IOException failed) {
      long now = context.clock.wallMillis();
      Status.file(directory)
          .write(Status.of(state, List.of(), String.valueOf(failed.getMessage()), now));
      throw failed;
    }
  }

  /** Reads the status. */
  public Status status() throws IOException {
    return Status.read(directory, stored(), context.clock.wallMillis());
  }

  /** Whether the directory holds a migration whose state passes this test. */
  public boolean is(Predicate<MigrationState> test) {
    try {
      return test.test(stored());
    } catch (IOException none) {
      return false;
    }
  }

  private MigrationState stored() throws IOException {
    MigrationState state = directory.state().find();
    if (state == null) {
      throw new IOException(
          directory.isHeld(StateDirectory.Lock.RUN)
              ? "the migration is still preparing its tables; try again shortly"
              : "there is no migration in " + directory.root());
    }
    return state;
  }

  /** Verifies or finishes, in the process that runs the migration, or else in this one. */
  public int perform(Job job) throws IOException, InterruptedException {
    var _ = stored();
    LockedFile jobLock = directory.tryLock(StateDirectory.Lock.JOB);
    if (jobLock == null) {
      throw new IOException("another verify or finish is running in " + directory.root());
    }
    try (jobLock;
        LockedFile runLock =
            directory.isHeld(StateDirectory.Lock.RUN)
                ? null
                : directory.tryLock(StateDirectory.Lock.RUN)) {
      MigrationState state = stored();
      if (isDone(job, state)) {
        if (runLock == null || state.isFinished() || job.rehearses()) {
          return 0;
        }
        jobLock.close();
        return resume(state).run(job.omissions());
      }
      if (runLock == null) {
        return new Mailbox(directory).call(job, context.report, context.clock);
      }
      new Mailbox(directory).clear();
      return resume(state).runJob(job, jobLock);
    }
  }

  /** Refuses a job that does not fit the state. Returns whether an earlier one did its work. */
  private boolean isDone(Job job, MigrationState state) throws IOException {
    if (!job.finishes() && !job.rehearses()) {
      if (!state.selection().isWhole()) {
        throw new IOException(
            "a sampled or masked copy differs from its source and cannot be verified");
      }
      if (job.repairs() && !state.follows()) {
        throw new IOException(
            "--repair needs a migration that follows changes: the target may have newer items");
      }
      return false;
    }
    if (state.selection().once()) {
      throw new IOException("a copy with --once ends by itself and needs no finish");
    }
    if (job.reverses() && state.isFinished()) {
      throw new IOException(
          "the migration is finished, so later changes were not recorded and cannot flow back");
    }
    if (state.isFinished() || (job.reverses() && state.isReversed())) {
      context.report.result(state.isFinished() ? "finished already" : "reversed already");
      return true;
    }
    return false;
  }
}
