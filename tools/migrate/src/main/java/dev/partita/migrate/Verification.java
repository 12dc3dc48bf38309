package dev.partita.migrate;

import dev.partita.migrate.control.Report;
import dev.partita.migrate.follow.Follower;
import dev.partita.migrate.plan.Figures;
import dev.partita.migrate.remote.ScanProgress;
import dev.partita.migrate.remote.Tasks;
import dev.partita.migrate.state.StateDirectory;
import dev.partita.migrate.state.TablePair;
import dev.partita.migrate.verify.Comparison;
import dev.partita.migrate.verify.Differences;
import dev.partita.migrate.verify.Verdict;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Compares all tables of a migration and reports the result. */
record Verification(Leg leg, StateDirectory directory, Report report) {
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

  /** Waits at most {@code patience} for the replay, each time it has to. */
  Verdict run(boolean repairs, Duration patience) throws IOException, InterruptedException {
    Verdict verdict = Verdict.IDENTICAL;
    try (Writer file = Files.newBufferedWriter(directory.differences())) {
      for (TableMigration table : leg.tables()) {
        verdict = verdict.and(compare(table, repairs, patience, file));
      }
    }
    if (Files.size(directory.differences()) > 0) {
      report.result("All keys are in " + directory.differences());
    }
    if (repairs && Files.exists(directory.replaced())) {
      report.result("The items that repairs have replaced are in " + directory.replaced());
    }
    return verdict;
  }

  private Verdict compare(TableMigration table, boolean repairs, Duration patience, Writer file)
      throws IOException, InterruptedException {
    String name = table.pair().source();
    if (!table.isCopied()) {
      report.result(name + ": lagging: the copy is not complete");
      return Verdict.BEHIND;
    }
    Leg.Parts parts = leg.parts();
    long now = parts.clock().monotonicNanos();
    Follower follower = table.follower();
    AtomicReference<@Nullable Comparison> prepared = new AtomicReference<>();
    Tasks.runBeside(
        () -> {
          if (follower == null || follower.awaitApplied(now, patience)) {
            prepared.set(comparison(table, repairs, patience));
          }
        },
        PROGRESS_INTERVAL,
        () -> report.progress("waiting for " + table.status().text()));
    Comparison comparison = prepared.get();
    if (comparison == null) {
      report.result(
          name + ": lagging: the replay did not catch up within " + Figures.duration(patience));
      return Verdict.BEHIND;
    }
    ScanProgress source =
        ScanProgress.inMemory(comparison.source().table(), parts.permits().parallel());
    ScanProgress target =
        ScanProgress.inMemory(comparison.source().table(), parts.permits().parallel());
    Differences differences = new Differences(name, file, directory.replaced());
    Tasks.runBeside(
        () -> comparison.run(source, target, directory.scratch(), differences),
        PROGRESS_INTERVAL,
        () -> {
          String problem = table.status().problem();
          boolean isLimited = table.isLimited();
          report.progress(
              (name + ": " + counts(source, target))
                  + (source.isDone() && target.isDone() ? "; rechecking the differences" : "")
                  + (isLimited ? "; " + TableMigration.LIMITED : "")
                  + (problem.isEmpty() ? "" : "; retrying " + problem));
        });
    report.result(
        "%s: %s%s; %s"
            .formatted(
                name, differences.verdict().text(), differences.summary(), counts(source, target)));
    differences.listed().forEach(report::result);
    return differences.verdict();
  }

  private Comparison comparison(TableMigration table, boolean repairs, Duration patience)
      throws IOException, InterruptedException {
    Leg.Parts parts = leg.parts();
    TablePair pair = table.pair();
    parts.source().require(parts.source().client(), pair.source(), pair.sourceId());
    parts.target().require(parts.target().client(), pair.target(), pair.targetId());
    TableMigration.Readers readers = table.readers();
    return new Comparison(
        readers.source(),
        readers.target(),
        table.follower(),
        parts.target().expiryAttribute(pair.target()),
        patience,
        repairs,
        parts.clock());
  }

  private static String counts(ScanProgress source, ScanProgress target) {
    return "scanned %s items in the source and %s in the target"
        .formatted(Figures.count((double) source.items()), Figures.count((double) target.items()));
  }
}
