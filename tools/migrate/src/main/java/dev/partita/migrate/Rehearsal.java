package dev.partita.migrate;

import dev.partita.base.Omissions;
import dev.partita.migrate.control.Report;
import dev.partita.migrate.follow.Follower;
import dev.partita.migrate.follow.WriteWatch;
import dev.partita.migrate.plan.Echoes;
import dev.partita.migrate.plan.Figures;
import dev.partita.migrate.plan.TableSetup;
import dev.partita.migrate.remote.Remote;
import dev.partita.migrate.remote.TableShape;
import dev.partita.migrate.remote.Tasks;
import dev.partita.migrate.state.StateDirectory;
import dev.partita.migrate.state.TablePair;
import dev.partita.migrate.verify.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Runs the checks of a {@link Cutover} beside the writers, and changes nothing. */
final class Rehearsal {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final Leg leg;
  private final StateDirectory directory;
  private final Report report;
  private final Cutover cutover;
  private final List<String> blockers = new ArrayList<>();

  Rehearsal(Leg leg, StateDirectory directory, Report report) {
    this.leg = leg;
    this.directory = directory;
    this.report = report;
    cutover = new Cutover(leg, directory, report);
  }

  /** Reports what would block the cut-over and how long it would take. Returns the exit code. */
  int run(Duration quiet, boolean reverses, Omissions omissions)
      throws IOException, InterruptedException {
    for (TablePair pair : leg.parts().state().tables()) {
      check(pair, reverses);
    }
    Leg.Parts parts = leg.parts();
    if (!parts.state().isReversed()) {
      TableSetup setup = new TableSetup(parts.source(), parts.target(), report::result);
      attempt(() -> omissions.check(setup.leftOut(parts.state()), report::result));
    }
    if (leg.isCopied()) {
      attempt(() -> measure(quiet));
    } else {
      blockers.add(Cutover.NOT_COPIED);
    }
    blockers.stream().distinct().forEach(blocker -> report.result("would block: " + blocker));
    if (blockers.isEmpty()) {
      report.result("rehearsed: nothing would block finish once the writers have stopped");
    }
    return blockers.isEmpty() ? 0 : 1;
  }

  private void check(TablePair pair, boolean reverses) throws InterruptedException {
    Leg.Parts parts = leg.parts();
    attempt(() -> cutover.checkTables(pair));
    if (reverses) {
      attempt(() -> cutover.checkWayBack(pair));
      attempt(() -> {
        Remote source = parts.source();
        TableShape table = source.require(source.client(), pair.source(), pair.sourceId());
        new Echoes(source, table)
            .lines(!pair.ownsStream())
            .forEach(line -> report.result(pair.source() + ": " + line));
      });
    }
    if (!parts.state().isReversed()) {
      TableSetup setup = new TableSetup(parts.source(), parts.target(), report::result);
      attempt(() -> setup.rehearseStream(pair, reverses));
      attempt(() -> setup.rehearseExpiry(pair));
    }
  }

  private void attempt(Tasks.Task check) throws InterruptedException {
    try {
      check.run();
    } catch (IOException failed) {
      blockers.add(String.valueOf(failed.getMessage()));
    }
  }

  private void measure(Duration quiet) throws IOException, InterruptedException {
    long start = leg.parts().clock().monotonicNanos();
    for (TableMigration table : leg.tables()) {
      Follower follower = Objects.requireNonNull(table.follower());
      if (!follower.awaitApplied(start, PATIENCE)) {
        throw new IOException("the replay has not caught up: " + table.status().text());
      }
    }
    long drained = leg.parts().clock().monotonicNanos();
    List<WriteWatch> watches = cutover.watchWrites();
    Verdict verdict = new Verification(leg, directory, report).run(false, PATIENCE);
    if (verdict == Verdict.BEHIND) {
      throw new IOException(
          "the replay fell behind, so the verification is incomplete; rehearse again");
    }
    if (verdict == Verdict.DIVERGED) {
      blockers.add("the tables differ; see partita migrate verify --repair");
    }
    Duration verification = Duration.ofNanos(leg.parts().clock().monotonicNanos() - drained);
    Duration drains = Duration.ofNanos(drained - start).multipliedBy(Cutover.DRAINS);
    for (int index = 0; index < watches.size(); index++) {
      TableMigration table = leg.tables().get(index);
      long writes = watches.get(index).writes();
      if (writes > 0) {
        report.result(
            "%s: %s writes meanwhile; stop its writers, in every region, before finish"
                .formatted(table.pair().source(), Figures.count((double) writes)));
      }
      if (table.readers().source().hasWaitedSince(drained)) {
        report.result(table.pair().source() + ": the verification was " + TableMigration.LIMITED);
      }
    }
    report.result(
        "the cut-over would take about %s: %s without writes, %s to verify and %s to drain"
            .formatted(
                Figures.duration(quiet.plus(verification).plus(drains)),
                Figures.duration(quiet),
                Figures.duration(verification),
                Figures.duration(drains)));
  }
}
