package dev.partita.inspect.advice;

import static dev.partita.inspect.advice.Findings.counted;
import static dev.partita.inspect.advice.Findings.text;

import dev.partita.inspect.remedy.Read;
import dev.partita.inspect.traffic.AccessPattern;
import dev.partita.inspect.traffic.Count;
import dev.partita.inspect.traffic.ReadPlan;
import dev.partita.inspect.traffic.TableUse;
import dev.partita.inspect.trial.TableTrials;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The rules that judge what a pattern of queries or scans reads. At most one of them advises. */
record ReadRules(
    AccessPattern pattern,
    TableUse table,
    List<Read> reads,
    TableTrials trials,
    Proposals proposals,
    Findings findings) {
  private static final int ITEMS_MIN = 100;
  private static final int FULL_SCANS_MIN = 20;
  private static final Pattern EXPIRY_NAME = Pattern.compile("(?i).*expir.*|_?ttl|exp");

  /** {@code pending} are the reads of each later pattern that {@link #needsRemedy}. */
  void apply(List<List<Read>> pending) {
    ReadPlan plan = pattern.plan();
    if (plan == null || pattern.count(Count.EXECUTED) == 0) {
      return;
    }
    Rule rule = remedyRule(plan);
    if (findsExpired(plan)) {
      timeToLive(plan.ranges().getFirst());
    } else if (isCleanUp(pattern, table)) {
      findings.cannotJudge(
          Rule.SCAN, subject(), "a clean-up: the items that it found were deleted");
    } else if (rule != null) {
      remedy(rule, pending);
    } else {
      if (!plan.filtered().isEmpty() && !isKeyScan(plan)) {
        findings.suffices(
            Rule.FILTER, subject(), pattern.count(Count.ITEMS_READ), ITEMS_MIN, "items read");
      }
      fullScan();
    }
  }

  /** Whether {@link #apply} will look for a key that replaces its filter. */
  boolean needsRemedy() {
    ReadPlan plan = pattern.plan();
    return plan != null
        && pattern.count(Count.EXECUTED) > 0
        && !findsExpired(plan)
        && !isCleanUp(pattern, table)
        && remedyRule(plan) != null;
  }

  /** Whether it is the scan with which tests empty their table. */
  static boolean isCleanUp(AccessPattern pattern, TableUse table) {
    return table.isOfSuite()
        && 2 * pattern.count(Count.CLEANED_ITEMS) > pattern.count(Count.ITEMS_RETURNED);
  }

  private static boolean isKeyScan(ReadPlan plan) {
    return plan.isScan() && !plan.equal().isEmpty();
  }

  private @Nullable Rule remedyRule(ReadPlan plan) {
    long read = pattern.count(Count.ITEMS_READ);
    if (isKeyScan(plan)) {
      long scans = Math.max(1, pattern.count(Count.EXECUTED) - pattern.count(Count.NEXT_PAGES));
      // A scan that returns most of a large table is not worth an index.
      return read / scans < ITEMS_MIN || discardsMost() ? Rule.SCAN : null;
    }
    return !plan.filtered().isEmpty() && read >= ITEMS_MIN && discardsMost() ? Rule.FILTER : null;
  }

  private String subject() {
    return pattern.shape().toString();
  }

  private boolean discardsMost() {
    return 2 * pattern.count(Count.ITEMS_RETURNED) < pattern.count(Count.ITEMS_READ);
  }

  private String reading() {
    return text(
        "Read %s to return %,d, for %,.1f read units a request.",
        counted(pattern.count(Count.ITEMS_READ), "item"),
        pattern.count(Count.ITEMS_RETURNED),
        pattern.units(Count.READ_HALF_UNITS) / pattern.count(Count.EXECUTED));
  }

  private void remedy(Rule rule, List<List<Read>> pending) {
    FilterRemedies.Choice choice =
        new FilterRemedies(table, reads, trials).choose(proposals.indexes(), pending);
    String consequence =
        rule == Rule.SCAN ? " The cost grows with the table." : " Discarded items are charged too.";
    Finding finding = findings.advise(rule, subject(), reading() + consequence, choice.change());
    double kept = pattern.returnedShare();
    finding.concerns(Prices.of(pattern) * (1 - kept));
    Proof proof = choice.proof();
    if (proof != null) {
      proof.addTo(finding, proposals);
      proposals.payoff(proof.remedy().target()).add(finding, pattern, proof.passed());
    } else if (choice.writes() != FilterRemedies.Writes.NONE) {
      proposals
          .payoff(choice.writes() == FilterRemedies.Writes.ALL ? 1 : kept)
          .add(finding, pattern, null);
    }
  }

  /** To scan a sparse index is a technique, so only tables are judged. */
  private void fullScan() {
    long scans = pattern.count(Count.FINISHED_SCANS);
    if (scans > 0
        && pattern.shape().index().isEmpty()
        && findings.suffices(
            Rule.FULL_SCAN, subject(), scans, FULL_SCANS_MIN, "scans to the end")) {
      findings
          .advise(
              Rule.FULL_SCAN,
              subject(),
              text(
                  "%,d scans read the whole table. %s The cost grows with the table.",
                  scans, reading()),
              "Unless the table stays small, keep what the scan computes in an item that writes"
                  + " update, cache the result, or query only the items that are needed.")
          .concerns(Prices.of(pattern));
    }
  }

  /** A time in the past may as well select due jobs, so the name or deletions must confirm it. */
  private boolean findsExpired(ReadPlan plan) {
    if (!plan.isScan()
        || plan.ranges().isEmpty()
        || 2 * pattern.count(Count.EXPIRY_SCANS) <= pattern.count(Count.EXECUTED)) {
      return false;
    }
    String attribute = plan.ranges().getFirst();
    if (!table.timeToLive().isEmpty()) {
      return table.timeToLive().equals(attribute);
    }
    return EXPIRY_NAME.matcher(attribute).matches()
        || (table.deletes() > 0
            && table.deletes() >= pattern.count(Count.ITEMS_RETURNED)
            && pattern.count(Count.ITEMS_RETURNED) > 0);
  }

  private void timeToLive(String attribute) {
    String step =
        table.timeToLive().isEmpty()
            ? "enable time to live on " + attribute + " and drop the scan."
            : "drop the scan: time to live is enabled on " + attribute + ".";
    findings
        .advise(
            Rule.TIME_TO_LIVE,
            subject(),
            text("It looks for items whose %s is in the past. %s", attribute, reading()),
            "If it only serves to delete them, "
                + step
                + (pattern.count(Count.MILLISECOND_SCANS) > 0
                    ? " First store the time in seconds, not in milliseconds."
                    : "")
                + " Expiry is free, but can take days, so reads must ignore expired items.")
        .concerns(Prices.of(pattern));
  }
}
