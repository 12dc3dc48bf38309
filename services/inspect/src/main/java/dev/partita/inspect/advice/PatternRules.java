package dev.partita.inspect.advice;

import static dev.partita.inspect.advice.Findings.text;

import dev.partita.inspect.traffic.AccessPattern;
import dev.partita.inspect.traffic.Count;
import dev.partita.inspect.traffic.ReadPlan;
import dev.partita.inspect.traffic.ResourceUse;
import dev.partita.inspect.traffic.TableUse;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules that judge one access pattern. */
record PatternRules(AccessPattern pattern, @Nullable TableUse table, Findings findings) {
  private static final int ITEMS_MIN = 100;
  private static final int LARGE_WRITES_MIN = 10;

  void apply() {
    ReadPlan plan = pattern.plan();
    if (plan != null && table != null && pattern.count(Count.EXECUTED) > 0) {
      if (plan.isScan() && !plan.equal().isEmpty()) {
        scan(plan, table);
      } else if (!plan.filtered().isEmpty()) {
        filter(plan);
      }
    }
    largeItems();
    singleTransactions();
    pages();
    unprocessed();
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

  /** A scan that returns most of a large table is not worth an index. */
  private void scan(ReadPlan plan, TableUse use) {
    long scans = Math.max(1, pattern.count(Count.EXECUTED) - pattern.count(Count.NEXT_PAGES));
    if (pattern.count(Count.ITEMS_READ) / scans >= ITEMS_MIN && !discardsMost()) {
      return;
    }
    ResourceUse serving =
        use.resources().stream()
            .filter(resource -> plan.equal().containsAll(resource.partitionKey()))
            .findFirst()
            .orElse(null);
    findings.advise(
        Rule.SCAN,
        subject(),
        reading() + " The cost grows with the table.",
        serving == null
            ? "Add a global index with %s, and query it.".formatted(key(plan))
            : "Query %s by its partition key %s."
                .formatted(
                    serving.index().isEmpty() ? "the table" : "the index " + serving.index(),
                    String.join(", ", serving.partitionKey())));
  }

  private static String key(ReadPlan plan) {
    return Stream.concat(plan.equal().stream().skip(1), plan.ranges().stream())
        .findFirst()
        .map(sortKey ->
            "the partition key " + plan.equal().getFirst() + " and the sort key " + sortKey)
        .orElse("the partition key " + plan.equal().getFirst());
  }

  private void filter(ReadPlan plan) {
    if (!findings.suffices(
            Rule.FILTER, subject(), pattern.count(Count.ITEMS_READ), ITEMS_MIN, "items read")
        || !discardsMost()) {
      return;
    }
    String sparse = "give only the wanted items the key of a sparse index, and read that.";
    findings.advise(
        Rule.FILTER,
        subject(),
        reading() + " Discarded items are charged too.",
        Stream.concat(plan.equal().stream(), plan.ranges().stream())
            .findFirst()
            .map(
                name -> "Make " + name + " the sort key of an index and select by it, or " + sparse)
            .orElse("No key can select by this filter: " + sparse));
  }

  private void largeItems() {
    long small = pattern.count(Count.SMALL_CHANGES);
    long all = pattern.count(Count.LARGE_WRITES);
    if (small > 0
        && findings.suffices(
            Rule.LARGE_ITEM, subject(), all, LARGE_WRITES_MIN, "rewrites of large items")
        && 2 * small > all) {
      findings.advise(
          Rule.LARGE_ITEM,
          subject(),
          text(
              "%,d writes changed at most a quarter of an item, but paid"
                  + " for all of it: %,.1f write units each.",
              small, pattern.units(Count.SMALL_CHANGE_HALF_UNITS) / small),
          "Keep the attributes that change often in a small item of"
              + " their own, with the same partition key.");
    }
  }

  private void singleTransactions() {
    long count = pattern.count(Count.SINGLE_ACTIONS);
    if (count > 0) {
      double units = pattern.units(Count.READ_HALF_UNITS) + pattern.units(Count.WRITE_HALF_UNITS);
      findings.advise(
          Rule.SINGLE_TRANSACTION,
          subject(),
          text("%,d transactions had one action, for %,.1f units each.", count, units / count),
          "Send the action alone: it is atomic too, and pays half on the table. Keep the"
              + " transaction only if you need its idempotency token.");
    }
  }

  private void pages() {
    long cut = pattern.count(Count.CUT_PAGES);
    if (cut > 0 && pattern.count(Count.NEXT_PAGES) == 0) {
      findings.advise(
          Rule.IGNORED_PAGE,
          subject(),
          text("%,d responses were incomplete, and no request asked for the next page.", cut),
          "Continue from LastEvaluatedKey or NextToken until there is none. If the first"
              + " items are enough, select them by key and set Limit.");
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
        text("Batches left %,d items unprocessed, of which %,d were sent again.", left, resent),
        "Send UnprocessedItems and UnprocessedKeys again, with backoff:"
            + " the SDKs' low-level clients do not.");
  }
}
