package dev.partita.inspect.advice;

import static dev.partita.inspect.advice.Findings.counted;
import static dev.partita.inspect.advice.Findings.text;

import dev.partita.inspect.traffic.AccessPattern;
import dev.partita.inspect.traffic.Count;

/** The rules that judge an access pattern without its table. */
record PatternRules(AccessPattern pattern, Findings findings) {
  private static final int GETS_MIN = 100;
  private static final int PUTS_MIN = 5;
  private static final int LARGE_WRITES_MIN = 10;

  void apply() {
    largeItems();
    singleTransactions();
    pages();
    unprocessed();
    getRuns();
    lostUpdates();
  }

  private String subject() {
    return pattern.shape().toString();
  }

  private void largeItems() {
    long small = pattern.count(Count.SMALL_CHANGES);
    long all = pattern.count(Count.LARGE_WRITES);
    if (small > 0
        && findings.suffices(
            Rule.LARGE_ITEM, subject(), all, LARGE_WRITES_MIN, "rewrites of large items")
        && 2 * small > all) {
      findings
          .advise(
              Rule.LARGE_ITEM,
              subject(),
              text(
                  "%,d writes changed at most a quarter of an item, but paid"
                      + " for all of it: %,.1f write units each, excluding indexes.",
                  small, pattern.units(Count.SMALL_CHANGE_HALF_UNITS) / small),
              "Keep the attributes that change often in a small item of"
                  + " their own: under another sort key if the table has one, otherwise"
                  + " under another partition key or in another table.")
          .concerns(
              Prices.onDemand(
                  0,
                  (pattern.units(Count.SMALL_CHANGE_HALF_UNITS) - small)
                      / pattern.count(Count.EXECUTED)));
    }
  }

  private void singleTransactions() {
    long count = pattern.count(Count.SINGLE_ACTIONS);
    if (count > 0) {
      double units = pattern.units(Count.READ_HALF_UNITS) + pattern.units(Count.WRITE_HALF_UNITS);
      findings
          .advise(
              Rule.SINGLE_TRANSACTION,
              subject(),
              text(
                  "%s had one action, for %,.1f units each.",
                  counted(count, "transaction"), units / count),
              "Send the action alone: it is atomic too, and pays half on the table. Keep the"
                  + " transaction only if you need its idempotency token.")
          .concerns(Prices.of(pattern) / 2);
    }
  }

  private void pages() {
    long cut = pattern.count(Count.CUT_PAGES);
    if (cut > 0 && pattern.count(Count.NEXT_PAGES) == 0) {
      findings.advise(
          Rule.IGNORED_PAGE,
          subject(),
          text("%s ended early, and no request asked for the next page.", counted(cut, "response")),
          pattern.count(Count.LIMITED_PAGES) == cut
              ? "Limit counts the items before the filter, so a page can lack matching items."
                  + " Continue from LastEvaluatedKey or NextToken until you have enough, or"
                  + " select them by key."
              : "Continue from LastEvaluatedKey or NextToken until there is none."
                  + (isLimited()
                      ? ""
                      : " If the first items are enough, select them by key and set Limit."));
    }
  }

  private boolean isLimited() {
    return pattern.shape().text().matches("(.* )?LIMIT( CONSISTENT)?");
  }

  private void getRuns() {
    long gets = pattern.count(Count.GETS_IN_RUNS);
    if (2 * gets > pattern.count(Count.EXECUTED)
        && findings.suffices(Rule.GET_BATCH, subject(), gets, GETS_MIN, "GetItems in a row")) {
      findings.advise(
          Rule.GET_BATCH,
          subject(),
          text(
              "%,d of %,d requests came in runs of GetItems.", gets, pattern.count(Count.EXECUTED)),
          "If one caller sends a run and knows its keys beforehand, read up to 100 different keys"
              + " with one BatchGetItem. That saves round trips, and the units of repeated keys,"
              + " which you must remove from the batch. It returns the"
              + " items in any order, and UnprocessedKeys must be sent again.");
    }
  }

  private void lostUpdates() {
    long puts = pattern.count(Count.PUTS_AFTER_READS);
    if (puts > 0
        && findings.suffices(Rule.LOST_UPDATE, subject(), puts, PUTS_MIN, "puts after a read")) {
      findings.advise(
          Rule.LOST_UPDATE,
          subject(),
          text("%,d puts without a condition replaced an item that had just been read.", puts),
          "If the put depends on what was read, it overwrites any change in between. Use UpdateItem"
              + " for the changed attributes, or put with a condition on a version attribute and"
              + " retry when it fails.");
    }
  }

  private void unprocessed() {
    long left = pattern.count(Count.UNPROCESSED_ITEMS);
    long resent = pattern.count(Count.RESENT_ITEMS);
    if (2 * resent >= left) {
      return;
    }
    if (pattern.count(Count.NODES) > 1) {
      findings.cannotJudge(Rule.UNPROCESSED, subject(), "retries may have gone to another node");
      return;
    }
    findings.advise(
        Rule.UNPROCESSED,
        subject(),
        text(
            "Batches left %s unprocessed, of which %,d %s sent again.",
            counted(left, "item"), resent, resent == 1 ? "was" : "were"),
        "Send UnprocessedItems and UnprocessedKeys again, with backoff:"
            + " the SDKs' low-level clients do not.");
  }
}
