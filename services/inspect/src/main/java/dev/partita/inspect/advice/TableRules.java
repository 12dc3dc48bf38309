package dev.partita.inspect.advice;

import static dev.partita.inspect.advice.Findings.text;

import dev.partita.engine.index.ProjectedAttributes;
import dev.partita.inspect.remedy.Headroom;
import dev.partita.inspect.remedy.Planner;
import dev.partita.inspect.remedy.Read;
import dev.partita.inspect.remedy.Remedy;
import dev.partita.inspect.remedy.Rewrite;
import dev.partita.inspect.remedy.Target;
import dev.partita.inspect.traffic.AccessPattern;
import dev.partita.inspect.traffic.Count;
import dev.partita.inspect.traffic.ReadPlan;
import dev.partita.inspect.traffic.ResourceUse;
import dev.partita.inspect.traffic.Shape;
import dev.partita.inspect.traffic.TableUse;
import dev.partita.inspect.trial.TableTrials;
import dev.partita.inspect.trial.Verdict;
import dev.partita.model.api.ProjectionType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The rules that judge a table and its indexes, given the patterns that use it. */
record TableRules(
    TableUse table,
    List<AccessPattern> patterns,
    Map<Shape, List<Read>> samples,
    TableTrials trials,
    Proposals proposals,
    Findings findings) {
  private static final int READS_MIN = 20;
  private static final int WRITES_MIN = 100;
  private static final int ACCESSES_MIN = 500;
  private static final int MINUTES_MIN = 15;
  private static final int SECONDS_PER_MINUTE = 60;

  /** The other capacity mode must cost at most this share, and save a dollar a month. */
  private static final double CHEAPER_SHARE = 0.7;

  void apply() {
    for (ResourceUse index : table.indexes()) {
      List<AccessPattern> reads =
          patterns.stream()
              .filter(pattern ->
                  pattern.plan() != null && pattern.shape().index().equals(index.index()))
              .toList();
      if (reads.isEmpty()) {
        unusedIndex(index);
      } else {
        projection(index, reads);
      }
    }
    table.resources().forEach(this::hotKey);
    capacityMode();
  }

  private String name(ResourceUse resource) {
    return resource.index().isEmpty() ? table.name() : table.name() + "." + resource.index();
  }

  private static long sum(List<AccessPattern> some, Count count) {
    return some.stream().mapToLong(pattern -> pattern.count(count)).sum();
  }

  private void unusedIndex(ResourceUse index) {
    long reads =
        sum(
            patterns.stream()
                .filter(pattern ->
                    pattern.count(Count.READ_HALF_UNITS) > 0
                        && !ReadRules.isCleanUp(pattern, table))
                .toList(),
            Count.EXECUTED);
    long writes =
        table.isOfSuite() ? Math.min(index.writes(), table.laterWrites()) : index.writes();
    String what = "writes to the index" + (table.isOfSuite() ? " besides set-up and clean-up" : "");
    if (findings.suffices(Rule.UNUSED_INDEX, name(index), reads, READS_MIN, "reads of the table")
        && findings.suffices(Rule.UNUSED_INDEX, name(index), writes, WRITES_MIN, what)) {
      Finding finding =
          findings.advise(
              Rule.UNUSED_INDEX,
              name(index),
              text(
                  "None of %,d reads used it, while writes paid %,.0f units for it.",
                  reads, index.writeHalfUnits() / 2.0),
              removal(index));
      finding.concerns(Prices.onDemand(0, index.writeHalfUnits() / 2.0 / index.writes()));
      for (String reader : proposals.readers(index.index(), _ -> true)) {
        finding.addToChange("Keep it if you apply the remedy for " + reader + ".");
      }
    }
  }

  private String removal(ResourceUse index) {
    String condition =
        table.isOfSuite()
            ? "Add a test for the queries that use it. If there are none, "
            : "Unless a program that did not run here reads it, ";
    return condition
        + (index.isLocal()
            ? "leave it out of a new table and copy the items: a local index cannot be deleted."
            : "delete the index.");
  }

  /** Advises only if the rows are so much larger than needed that they cost more units. */
  private void projection(ResourceUse index, List<AccessPattern> reads) {
    Set<String> needed = new TreeSet<>();
    for (AccessPattern read : reads) {
      ReadPlan plan = Objects.requireNonNull(read.plan());
      if (plan.returnsAll()) {
        return;
      }
      needed.addAll(plan.projected());
      // A filter finds other attributes absent, and must continue to.
      plan.filtered().stream()
          .filter(name -> index.projection().equals("ALL") || index.included().contains(name))
          .forEach(needed::add);
    }
    needed.removeIf(attribute -> index.hasKey(attribute) || table.own().hasKey(attribute));
    if ((!index.projection().equals("ALL") && needed.containsAll(index.included()))
        || !findings.suffices(
            Rule.PROJECTION,
            name(index),
            sum(reads, Count.EXECUTED),
            READS_MIN,
            "reads of the index")) {
      return;
    }
    double paid = (double) sum(reads, Count.READ_HALF_UNITS) / 2;
    double least = (double) sum(reads, Count.NEEDED_HALF_UNITS) / 2;
    // An update that moves a row costs two units, however small it is.
    boolean hasLargeRows = index.writeHalfUnits() > 2 * 2 * index.writes();
    boolean returnsLittle =
        reads.stream().allMatch(read -> read.plan() != null && read.plan().showsSizes())
            && sum(reads, Count.RETURNED_BYTES) < 1_024 * sum(reads, Count.ITEMS_RETURNED);
    ProjectedAttributes smaller = Target.projectionOf(needed);
    if (smaller.type() != ProjectionType.ALL
        && needed.size() <= Headroom.of(table).without(Target.of(index)).attributes()
        && (paid >= 2 * least || (hasLargeRows && returnsLittle))) {
      Target target = new Target(index.index(), index.key(), smaller, Target.Kind.REPLACEMENT);
      Proof proof = tryProjection(index, target, reads);
      if (proof != null && proof.verdict() instanceof Verdict.Failed) {
        return;
      }
      Finding finding =
          findings.advise(
              Rule.PROJECTION,
              name(index),
              text(
                  "It projects %s, but reads use only %s. They paid %,.1f units instead of"
                      + " about %,.1f, and writes paid %,.0f for the index.",
                  index.projection().equals("ALL")
                      ? "all attributes"
                      : String.join(", ", index.included()),
                  needed.isEmpty() ? "its keys" : String.join(", ", needed),
                  paid,
                  least,
                  index.writeHalfUnits() / 2.0),
              replacement(index, needed));
      double dollars = reads.stream().mapToDouble(Prices::of).sum();
      finding.concerns(dollars * (1 - least / Math.max(least, paid)));
      if (proof != null) {
        proof.addTo(finding, proposals);
        Verdict.Passed passed = proof.passed();
        if (passed != null) {
          finding.saves(
              dollars * (1 - passed.unitsAfter() / passed.unitsBefore())
                  - Prices.onDemand(0, passed.addedWriteUnits()),
              -Prices.storage(passed.addedBytes()));
        }
      } else {
        conflicts(target).forEach(finding::addToChange);
      }
    }
  }

  /** A trial covers the recorded reads of an index, but not those that other remedies add. */
  private List<String> conflicts(Target smaller) {
    return proposals
        .readers(smaller.index(), remedy -> !Planner.worksOn(table, remedy, smaller))
        .stream()
        .map(reader ->
            text("Choose between this and the remedy for %s, which needs more attributes.", reader))
        .toList();
  }

  private static String replacement(ResourceUse index, Set<String> needed) {
    return (index.isLocal()
            ? "A local index cannot be changed. In a new table, give it the projection "
            : "Replace it by an index with the projection ")
        + (needed.isEmpty() ? "KEYS_ONLY" : "INCLUDE " + String.join(", ", needed))
        + ".";
  }

  /** Null unless the index is global and each of its patterns has samples. */
  private @Nullable Proof tryProjection(
      ResourceUse index, Target smaller, List<AccessPattern> reads) {
    List<List<Read>> recorded =
        reads.stream().map(read -> samples.getOrDefault(read.shape(), List.of())).toList();
    if (index.isLocal() || recorded.contains(List.of())) {
      return null;
    }
    Remedy remedy =
        new Remedy(
            smaller, recorded.stream().flatMap(List::stream).map(Rewrite::unchanged).toList());
    List<String> preparations = new ArrayList<>(conflicts(smaller));
    if (Headroom.of(table).with(smaller).isExceeded()) {
      preparations.add(
          "Delete the index "
              + index.index()
              + ": the table's limits leave no room for both. Its reads fail until the new"
              + " one is active.");
    }
    return new Proof(table, remedy, trials.run(remedy), preparations);
  }

  private void hotKey(ResourceUse resource) {
    long accesses = resource.accesses();
    if (accesses == 0
        || !findings.suffices(
            Rule.HOT_KEY,
            name(resource),
            accesses / Math.max(1, table.repetitions()),
            ACCESSES_MIN,
            "accesses by key")) {
      return;
    }
    Map.Entry<String, Long> top =
        Collections.max(resource.keys().entrySet(), Map.Entry.comparingByValue());
    String key = String.join(", ", resource.partitionKey());
    boolean isHot = 2 * top.getValue() > accesses;
    if (!isHot && resource.hasOtherKeys()) {
      return;
    }
    // Tests often use a few of many keys.
    Boolean hasMany = trials.hasManyKeys(resource.index());
    if (!isHot && hasMany == null && trials.isOutOfTime()) {
      findings.ranOutOfTime(Rule.HOT_KEY, name(resource));
    } else if (!isHot && hasMany == null && resource.writes() == 0) {
      findings.cannotJudge(
          Rule.HOT_KEY, name(resource), "few keys were read, and the stored keys are unknown");
    } else if (isHot || !Boolean.TRUE.equals(hasMany)) {
      findings.advise(
          Rule.HOT_KEY,
          name(resource),
          (isHot
                  ? text(
                      "%s = %s got %d %% of %,d accesses.",
                      key, top.getKey(), 100 * top.getValue() / accesses, accesses)
                  : text(
                      "%s had only %d values in %,d accesses.",
                      key, resource.keys().size(), accesses))
              + " A partition serves 1,000 write and 3,000 read units a second.",
          (Boolean.TRUE.equals(hasMany) || resource.hasOtherKeys()
                  ? "If production favours one value too, append one of N suffixes to it"
                  : "Choose a partition key with more values, or append one of N suffixes to "
                      + key)
              + " and read all N, which costs more and is only needed near those limits. Cache"
              + " items that are only read often.");
    }
  }

  private void capacityMode() {
    if (table.hasVectorIndex() || table.isOfSuite()) {
      return; // Vector indexes need on-demand capacity, and a test suite has no steady load.
    }
    LongSummaryStatistics minutes =
        table.minuteReads().keySet().stream().mapToLong(Long::parseLong).summaryStatistics();
    long span = minutes.getCount() == 0 ? 0 : minutes.getMax() - minutes.getMin() + 1;
    if (!findings.suffices(
        Rule.CAPACITY_MODE,
        table.name(),
        minutes.getCount(),
        MINUTES_MIN,
        "minutes with traffic")) {
      return;
    }
    double reads = mean(table.minuteReads(), span);
    double writes = mean(table.minuteWrites(), span);
    double onDemand = Prices.onDemand(reads, writes);
    boolean isProvisioned = table.readCapacity() > 0;
    long readCapacity = isProvisioned ? table.readCapacity() : capacity(table.minuteReads());
    long writeCapacity = isProvisioned ? table.writeCapacity() : capacity(table.minuteWrites());
    double provisioned = Prices.provisioned(readCapacity, writeCapacity);
    double now = isProvisioned ? provisioned : onDemand;
    double other = isProvisioned ? onDemand : provisioned;
    if (other <= Math.min(CHEAPER_SHARE * now, now - 1)) {
      findings
          .advise(
              Rule.CAPACITY_MODE,
              table.name(),
              text(
                  "%d minutes averaged %,.1f read and %,.1f write units a"
                      + " second. A month of them costs $%,.2f on"
                      + " demand, and $%,.2f with %,d read and %,d write units provisioned.",
                  span, reads, writes, onDemand, provisioned, readCapacity, writeCapacity),
              "If production looks like this, switch to "
                  + (isProvisioned
                      ? "on-demand capacity."
                      : "provisioned capacity with auto scaling."))
          .saves(0, now - other);
    }
  }

  private static double mean(Map<String, Long> halves, long minutes) {
    return (double) halves.values().stream().mapToLong(Long::longValue).sum()
        / 2
        / minutes
        / SECONDS_PER_MINUTE;
  }

  /** Enough for the busiest minute. */
  private static long capacity(Map<String, Long> halves) {
    double peak = Collections.max(halves.values()) / 2.0 / SECONDS_PER_MINUTE;
    return Math.max(1, (long) Math.ceil(peak / Prices.UTILIZATION));
  }
}
