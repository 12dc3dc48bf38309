package dev.partita.migrate;

import dev.partita.client.JsonTree;
import dev.partita.migrate.control.Report;
import dev.partita.migrate.follow.Follower;
import dev.partita.migrate.plan.Figures;
import dev.partita.migrate.plan.Preflight;
import dev.partita.migrate.plan.Probes;
import dev.partita.migrate.plan.TableSetup;
import dev.partita.migrate.remote.Remote;
import dev.partita.migrate.remote.TableShape;
import dev.partita.migrate.remote.Tasks;
import dev.partita.migrate.state.MigrationState;
import dev.partita.migrate.state.StateDirectory;
import dev.partita.migrate.state.TablePair;
import dev.partita.migrate.verify.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Checks that the source is no longer written and equals the target, and completes the target. */
record Cutover(Leg leg, StateDirectory directory, Report report) {
  private static final Duration FOREVER = Duration.ofDays(3_650);
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);
  private static final long POLL_MILLIS = 50;

  /**
   * Runs all steps before the switch. They may be repeated, and changes flow during all of them.
   *
   * @return the state after the switch
   */
  MigrationState run(Duration quiet, boolean reverses) throws IOException, InterruptedException {
    Leg.Parts parts = leg.parts();
    if (!leg.isCopied()) {
      throw new IOException("the copy is not complete; see partita migrate status");
    }
    checkTables(reverses);
    drain();
    List<Long> writes = writes();
    report.progress("checking for " + Figures.duration(quiet) + " that the writers have stopped");
    long start = parts.clock().monotonicNanos();
    while (parts.clock().monotonicNanos() - start < quiet.toNanos()) {
      Thread.sleep(POLL_MILLIS);
      requireQuiet(writes);
    }
    Verdict verdict = new Verification(leg, directory, report).run(false, FOREVER);
    drain();
    requireQuiet(writes);
    if (verdict != Verdict.IDENTICAL) {
      throw new IOException(
          ("not finished: the tables differ. If an application has written to %s, keep its items"
                  + " first; partita migrate verify --repair overwrites them. Then finish again")
              .formatted(parts.state().target().url()));
    }
    if (parts.state().isReversed()) {
      return parts.state().finished();
    }
    List<TablePair> reversed = new ArrayList<>();
    TableSetup setup = new TableSetup(parts.source(), parts.target(), report::result);
    for (TablePair pair : parts.state().tables()) {
      TableShape target = setup.complete(pair, reverses);
      if (reverses) {
        new Probes(parts.target()).stream(target);
      }
      reversed.add(pair.reversed(target.streamArn()));
    }
    drain();
    requireQuiet(writes);
    return reverses ? parts.state().reversed(reversed) : parts.state().finished();
  }

  private void checkTables(boolean reverses) throws IOException, InterruptedException {
    Remote source = leg.parts().source();
    Remote target = leg.parts().target();
    for (TablePair pair : leg.parts().state().tables()) {
      TableShape table = source.require(source.client(), pair.source(), pair.sourceId());
      TableShape copy = target.require(target.client(), pair.target(), pair.targetId());
      Preflight.requireSchema(table, copy);
      for (JsonTree index : copy.indexes()) {
        if (index.get("IndexStatus").is("CREATING")) {
          throw new IOException(
              "the index %s of the target table %s is not ACTIVE yet; finish again when it is"
                  .formatted(index.get("IndexName").text(), copy.name()));
        }
      }
      if (reverses) {
        new Probes(source).write(table);
      }
    }
  }

  private void drain() throws IOException, InterruptedException {
    long now = leg.parts().clock().monotonicNanos();
    for (TableMigration table : leg.tables()) {
      Follower follower = Objects.requireNonNull(table.follower());
      Tasks.runBeside(
          () -> follower.awaitApplied(now, FOREVER),
          PROGRESS_INTERVAL,
          () -> report.progress("draining " + table.status().text()));
    }
  }

  private List<Long> writes() {
    return leg.followers().stream().map(Follower::writes).toList();
  }

  private void requireQuiet(List<Long> before) throws IOException {
    List<Long> now = writes();
    for (int index = 0; index < now.size(); index++) {
      if (!now.get(index).equals(before.get(index))) {
        throw new IOException(
            "not finished: %s is still being written; stop its writers, then finish again"
                .formatted(leg.tables().get(index).pair().source()));
      }
    }
  }
}
