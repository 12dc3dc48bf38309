package dev.partita.inspect.advice;

import static dev.partita.inspect.advice.Findings.text;

import dev.partita.inspect.remedy.Read;
import dev.partita.inspect.traffic.AccessPattern;
import dev.partita.inspect.traffic.Count;
import dev.partita.inspect.traffic.ReadPlan;
import dev.partita.inspect.traffic.TableUse;
import dev.partita.inspect.trial.TableTrials;
import java.util.List;
import java.util.regex.Pattern;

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

  void apply() {
    ReadPlan plan = pattern.plan();
    if (plan == null || pattern.count(Count.EXECUTED) == 0) {
      return;
    }
    long scans = Math.max(1, pattern.count(Count.EXECUTED) - pattern.count(Count.NEXT_PAGES));
    boolean isSmall = pattern.count(Count.ITEMS_READ) / scans < ITEMS_MIN;
    if (findsExpired(plan)) {
      timeToLive(plan.ranges().getFirst());
    } else if (plan.isScan() && !plan.equal().isEmpty()) {
      // A scan that returns most of a large table is not worth an index.
      if (isSmall || discardsMost()) {
        remedy(Rule.SCAN, " The cost grows with the table.");
      } else {
        fullScan();
      }
    } else if (!plan.filtered().isEmpty()
        && findings.suffices(
            Rule.FILTER, subject(), pattern.count(Count.ITEMS_READ), ITEMS_MIN, "items read")
        && discardsMost()) {
      remedy(Rule.FILTER, " Discarded items are charged too.");
    } else {
      fullScan();
    }
  }

  private String subject() {
    return pattern.shape().toString();
  }

  private boolean discardsMost() {
    return 2 * pattern.count(Count.ITEMS_RETURNED) < pattern.count(Count.ITEMS_READ);
  }

  private String reading() {
    return text(
        "Read %,d items to return %,d, for %,.1f read units a request.",
        pattern.count(Count.ITEMS_READ),
        pattern.count(Count.ITEMS_RETURNED),
        pattern.units(Count.READ_HALF_UNITS) / pattern.count(Count.EXECUTED));
  }

  private void remedy(Rule rule, String consequence) {
    FilterRemedies.Choice choice =
        new FilterRemedies(table, reads, trials).choose(proposals.indexes());
    Finding finding = findings.advise(rule, subject(), reading() + consequence, choice.change());
    double kept =
        (double) pattern.count(Count.ITEMS_RETURNED) / Math.max(1, pattern.count(Count.ITEMS_READ));
    finding.concerns(Prices.of(pattern) * (1 - kept));
    if (choice.proof() != null) {
      choice.proof().addTo(finding, Prices.of(pattern), proposals);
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
