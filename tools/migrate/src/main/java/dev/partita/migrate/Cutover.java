package dev.partita.migrate;

import dev.partita.base.Omissions;
import dev.partita.client.JsonTree;
import dev.partita.migrate.control.Report;
import dev.partita.migrate.follow.Follower;
import dev.partita.migrate.follow.WriteWatch;
import dev.partita.migrate.item.Expiry;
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
import java.util.Iterator;
import java.util.List;
import java.util.Objects;

/** Checks that the source is no longer written and equals the target, and completes the target. */
record Cutover(Leg leg, StateDirectory directory, Report report) {
  static final String NOT_COPIED = "the copy is not complete; see partita migrate status";

  /** How often a cut-over waits for the replay outside its verification. */
  static final int DRAINS = 3;

  /** The empty pages that each shard must return in a drain. */
  private static final int EMPTY_PAGES = 100;

  private static final Duration FOREVER = Duration.ofDays(3_650);
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);
  private static final long POLL_MILLIS = 50;

  /**
   * Runs all steps before the switch. They may be repeated, and changes flow during all of them.
   *
   * @return the state after the switch
   */
  MigrationState run(Duration quiet, boolean reverses, Omissions omissions)
      throws IOException, InterruptedException {
    Leg.Parts parts = leg.parts();
    if (!leg.isCopied()) {
      throw new IOException(NOT_COPIED);
    }
    for (TablePair pair : parts.state().tables()) {
      checkTables(pair);
      if (reverses) {
        checkWayBack(pair);
      }
    }
    TableSetup setup = new TableSetup(parts.source(), parts.target(), report::result);
    if (!parts.state().isReversed() && !omissions.areAccepted()) {
      // The verification can take hours, during which the writers are stopped.
      omissions.check(setup.leftOut(parts.state()), report::result);
    }
    drain();
    List<WriteWatch> writes = watchWrites();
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
      seal(writes);
      return parts.state().finished();
    }
    List<TablePair> reversed = new ArrayList<>();
    Iterator<TablePair> pairs = parts.state().tables().iterator();
    for (TableShape target : setup.complete(parts.state(), omissions, reverses)) {
      if (reverses) {
        new Probes(parts.target()).stream(target);
      }
      reversed.add(pairs.next().reversed(target.streamArn()));
    }
    drain();
    seal(writes);
    return reverses ? parts.state().reversed(reversed) : parts.state().finished();
  }

  /**
   * Keeps the target as it was verified. An old change could still surface behind empty pages, and
   * would take its item back in time.
   */
  private void seal(List<WriteWatch> writes) throws IOException {
    leg.followers().forEach(Follower::hold);
    requireQuiet(writes);
  }

  /** Requires that the target has the source's key and indexes, ready for use. */
  void checkTables(TablePair pair) throws IOException, InterruptedException {
    Remote source = leg.parts().source();
    Remote target = leg.parts().target();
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
  }

  /** Requires that the source may be written. */
  void checkWayBack(TablePair pair) throws IOException, InterruptedException {
    Remote source = leg.parts().source();
    new Probes(source).write(source.require(source.client(), pair.source(), pair.sourceId()));
  }

  private void drain() throws IOException, InterruptedException {
    long now = leg.parts().clock().monotonicNanos();
    leg.followers().forEach(follower -> follower.readAhead(EMPTY_PAGES, now));
    for (TableMigration table : leg.tables()) {
      Follower follower = Objects.requireNonNull(table.follower());
      Tasks.runBeside(
          () -> follower.awaitApplied(now, FOREVER),
          PROGRESS_INTERVAL,
          () -> report.progress("draining " + table.status().text()));
    }
  }

  /** Begins to count the writes of each table, until the job ends. */
  List<WriteWatch> watchWrites() throws IOException, InterruptedException {
    Leg.Parts parts = leg.parts();
    List<WriteWatch> watches = new ArrayList<>();
    for (TableMigration table : leg.tables()) {
      Expiry expiry = new Expiry(parts.source().expiryAttribute(table.pair().source()));
      watches.add(new WriteWatch(expiry, parts.target(), table.pair().target()));
      Objects.requireNonNull(table.follower()).watchWrites(watches.getLast());
    }
    return watches;
  }

  private void requireQuiet(List<WriteWatch> watches) throws IOException {
    for (int index = 0; index < watches.size(); index++) {
      if (watches.get(index).writes() > 0) {
        throw new IOException(
            "not finished: %s is still being written; stop its writers, then finish again"
                .formatted(leg.tables().get(index).pair().source()));
      }
    }
  }
}
