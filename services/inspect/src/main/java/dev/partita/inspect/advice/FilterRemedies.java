package dev.partita.inspect.advice;

import static dev.partita.inspect.advice.Findings.counted;
import static dev.partita.inspect.advice.Findings.text;

import dev.partita.inspect.remedy.Headroom;
import dev.partita.inspect.remedy.Planner;
import dev.partita.inspect.remedy.Read;
import dev.partita.inspect.remedy.Remedy;
import dev.partita.inspect.remedy.Rewrite;
import dev.partita.inspect.remedy.Target;
import dev.partita.inspect.traffic.AttributeKinds;
import dev.partita.inspect.traffic.ResourceUse;
import dev.partita.inspect.traffic.TableUse;
import dev.partita.inspect.traffic.ValueKind;
import dev.partita.inspect.trial.Survey;
import dev.partita.inspect.trial.TableTrials;
import dev.partita.inspect.trial.Verdict;
import dev.partita.model.KeyAttribute;
import dev.partita.model.expression.FilterTerm;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses what to advise against the filter of a pattern: the first remedy that does not fail. */
final class FilterRemedies {
  private static final int TRIALS_MAX = 4;

  private final TableUse table;
  private final List<Read> reads;
  private final TableTrials trials;

  /** Why remedies that a user might think of are not given. */
  private final Set<String> warnings = new LinkedHashSet<>();

  /** Which writes of the table a change in words makes more expensive. */
  enum Writes {
    NONE,
    MATCHING,
    ALL
  }

  /** {@code proof} is null if there are only words. */
  record Choice(String change, @Nullable Proof proof, Writes writes) {}

  FilterRemedies(TableUse table, List<Read> reads, TableTrials trials) {
    this.table = table;
    this.reads = reads;
    this.trials = trials;
  }

  /** The parameters are those of {@link Planner#remedies}. */
  Choice choose(List<Target> proposed, List<List<Read>> pending) {
    List<Remedy> remedies =
        Planner.remedies(table, reads, proposed, pending).stream()
            .filter(this::hasAllItems)
            .filter(this::hasValidSortKeys)
            .sorted(Comparator.comparingInt(remedy -> preparations(remedy).size()))
            .limit(TRIALS_MAX)
            .toList();
    Proof chosen = null;
    for (Remedy remedy : remedies) {
      Verdict verdict = trials.run(remedy);
      if (verdict instanceof Verdict.Failed(String reason)) {
        warnings.add(text("Do not use %s: in a trial, %s.", name(remedy.target()), reason));
        continue;
      }
      Proof proof = new Proof(table, remedy, verdict, preparations(remedy));
      Target target = remedy.target();
      boolean isShared =
          target.isMissing()
              && (proposed.contains(target)
                  || pending.stream().anyMatch(other -> Planner.serves(table, target, other)));
      if (chosen == null || units(proof, isShared) < units(chosen, /* isShared= */ true)) {
        chosen = proof;
      }
      // No other index can save more than this one reads, and each costs a write unit.
      if (!isShared
          || !(chosen.verdict() instanceof Verdict.Passed passed)
          || passed.unitsAfter() <= Prices.READS_PER_WRITE) {
        break;
      }
    }
    if (chosen == null) {
      Choice words = withoutKey();
      return new Choice(warned(words.change()), null, words.writes());
    }
    return new Choice(warned(change(chosen.remedy())), chosen, Writes.NONE);
  }

  /** The cost of a read and a write in read units. Other patterns pay for a shared index anyway. */
  private static double units(Proof proof, boolean isShared) {
    return proof.verdict() instanceof Verdict.Passed passed
        ? passed.unitsAfter() + (isShared ? 0 : Prices.READS_PER_WRITE * passed.addedWriteUnits())
        : Double.POSITIVE_INFINITY;
  }

  private String warned(String change) {
    return Stream.concat(Stream.of(change), warnings.stream()).collect(Collectors.joining(" "));
  }

  /** Holds for all values, and not only for those of the recorded requests. */
  private boolean hasAllItems(Remedy remedy) {
    List<String> unproven = Planner.unprovenKeys(table, remedy);
    ResourceUse index = table.resource(remedy.target().index());
    if (unproven.isEmpty() || index == null) {
      return true;
    }
    Survey survey = trials.survey();
    long stored = survey == null ? 0 : survey.omittedBy(index.index());
    long written =
        index.omitted()
            + unproven.stream()
                .mapToLong(name -> table.written().count(name, ValueKind.REMOVED))
                .sum();
    if (stored + written > 0) {
      warnings.add(
          text(
              "Do not use the index %s: it %s without %s.",
              index.index(),
              stored > 0
                  ? "is sparse, and misses " + counted(stored, "item")
                  : "may miss the items of " + counted(written, "write"),
              String.join(", ", unproven)));
    }
    return stored + written == 0;
  }

  /**
   * A partition key may be twice as long as a sort key, and items older than an index may violate
   * its key. No preparation can remove an attribute that other keys need.
   */
  private boolean hasValidSortKeys(Remedy remedy) {
    Target target = remedy.target();
    for (KeyAttribute key :
        target.isMissing() ? target.key().sortKeys() : List.<KeyAttribute>of()) {
      if (isKey(key) && !reads.getFirst().source().sortKey().contains(key.name())) {
        Map<ValueKind, Long> stored = storedKinds().unfitFor(key);
        Map<ValueKind, Long> unfit = stored.isEmpty() ? table.written().unfitFor(key) : stored;
        if (!unfit.isEmpty()) {
          warnings.add(
              text(
                  "Do not use %s: %s is %s in %s.",
                  name(target),
                  key.name(),
                  kinds(unfit),
                  counted(sum(unfit), stored.isEmpty() ? "recorded write" : "item")));
          return false;
        }
      }
    }
    return true;
  }

  private boolean isKey(KeyAttribute attribute) {
    return table.resources().stream().anyMatch(resource -> resource.hasKey(attribute.name()));
  }

  private AttributeKinds storedKinds() {
    Survey survey = trials.survey();
    return survey == null ? AttributeKinds.NONE : survey.kinds();
  }

  private List<String> preparations(Remedy remedy) {
    List<String> steps = new ArrayList<>();
    Target target = remedy.target();
    for (KeyAttribute key :
        target.isMissing() ? target.key().attributes() : List.<KeyAttribute>of()) {
      if (!isKey(key)) {
        Survey survey = trials.survey();
        Map<ValueKind, Long> stored = storedKinds().unfitFor(key);
        Map<ValueKind, Long> written = table.written().unfitFor(key);
        if (!stored.isEmpty()) {
          steps.add(
              text(
                  "Remove %s from the %s%s in which it is %s: the index would reject their"
                      + " next put.",
                  key.name(),
                  counted(sum(stored), "item"),
                  survey != null && survey.hasReadAll() ? "" : " or more",
                  kinds(stored)));
        }
        if (!written.isEmpty()) {
          steps.add(
              text(
                  "Omit %s from writes in which it is %s: %s would have failed.",
                  key.name(), kinds(written), counted(sum(written), "recorded write")));
        }
        long copies = table.written().count(key.name(), ValueKind.COPIED);
        if (copies > 0) {
          steps.add(
              text(
                  "Check that the values that %s copied to %s are valid keys.",
                  counted(copies, "recorded update"), key.name()));
        }
      }
    }
    if (reads.getFirst().isConsistent() && !target.isConsistent()) {
      steps.add("Accept eventually consistent results: a global index has no ConsistentRead.");
    }
    if (reads.stream().anyMatch(Read::isSegment)) {
      steps.add("Send the query once, and not for each segment of the scan.");
    }
    return steps;
  }

  private static long sum(Map<ValueKind, Long> counts) {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }

  private static String kinds(Map<ValueKind, Long> counts) {
    return counts.keySet().stream().map(ValueKind::description).collect(Collectors.joining(" or "));
  }

  private static String names(List<KeyAttribute> attributes) {
    return attributes.stream().map(KeyAttribute::name).collect(Collectors.joining(", "));
  }

  private static String name(Target target) {
    if (target.isMissing()) {
      return "a global index with the partition key "
          + names(target.key().partitionKeys())
          + (target.key().sortKeys().isEmpty()
              ? ""
              : " and the sort key " + names(target.key().sortKeys()));
    }
    return target.index().isEmpty() ? "the table" : "the index " + target.index();
  }

  private String change(Remedy remedy) {
    Target target = remedy.target();
    StringBuilder change =
        new StringBuilder(
            target.isMissing()
                ? "Add " + name(target) + ", and query it."
                : "Query "
                    + name(target)
                    + " by its partition key "
                    + names(target.key().partitionKeys())
                    + ".");
    if (remedy.rewrites().stream().anyMatch(rewrite -> rewrite.requests().size() > 1)) {
      change.append(" Send one query for each value: a key condition has neither IN nor OR.");
    }
    remedy.rewrites().stream()
        .map(Rewrite::sortBy)
        .filter(order -> !order.isEmpty())
        .findFirst()
        .ifPresent(order ->
            change.append(
                " Sort the results by " + String.join(", ", order) + " to keep their order."));
    List<String> unproven = Planner.unprovenKeys(table, remedy);
    if (!unproven.isEmpty()) {
      change.append(" The index would miss any item without " + String.join(", ", unproven) + ".");
    }
    return change.toString();
  }

  /** Advice that changes the items, which cannot be tried. */
  private Choice withoutKey() {
    if (reads.isEmpty()) {
      return words(
          Writes.NONE,
          "Select the items by a key. No index is proposed, because the requests are longer than"
              + " 2 KiB, read several partition keys, or are older than their table.");
    }
    if (Headroom.of(table).indexes() <= 0) {
      return words(
          Writes.NONE,
          text(
              "No index is proposed, because the table has reached its limit of %d global indexes.",
              Headroom.INDEXES_MAX));
    }
    Read first = reads.getFirst();
    List<String> unprojected = Planner.unprojected(table, first);
    if (!unprojected.isEmpty()) {
      return words(
          Writes.NONE,
          text(
              "Correct the filter first: the index does not project %s.",
              String.join(", ", unprojected)));
    }
    return newLayout(first);
  }

  /** How the items could be stored so that a key selects them. */
  private Choice newLayout(Read first) {
    boolean varies = reads.stream().anyMatch(read -> !read.filter().equals(first.filter()));
    Writes writes = varies ? Writes.NONE : Writes.MATCHING;
    String sparse =
        varies
            ? ""
            : " If the filter always has these values, give only the matching items the key of a"
                + " sparse index, and read that.";
    for (FilterTerm term : first.filter()) {
      if (term.kind() == FilterTerm.Kind.CONTAINS && !isText(term.attribute())) {
        return words(
            Writes.ALL,
            text(
                "If %s is a set or list, store one more item for each of its elements,"
                    + " with the element"
                    + " as partition key%s, and query those.",
                term.attribute(),
                first.order().isEmpty()
                    ? ""
                    : " and " + String.join(", ", first.order()) + " in the sort key"));
      }
    }
    for (FilterTerm term : reads.stream().flatMap(read -> read.filter().stream()).toList()) {
      if (term.kind() == FilterTerm.Kind.EQUAL) {
        return words(
            writes,
            text(
                "No index on %s was found that returns the same items. A key has one type, is"
                    + " never empty"
                    + " and cannot also be in the filter.%s",
                term.attribute(), sparse));
      }
      if (term.isRange() && first.needsOrder()) {
        return words(
            writes,
            text(
                "An index sorted by %s would lose the order by %s.%s",
                term.attribute(), String.join(", ", first.order()), sparse));
      }
      if (term.isRange() && first.isScan()) {
        return words(
            Writes.ALL,
            text(
                "A range needs a partition key. Give the items an attribute with a few values,"
                    + " add a"
                    + " global index on it with the sort key %s, and query each value.",
                term.attribute()));
      }
    }
    return words(writes, "No key can select by this filter." + sparse);
  }

  private static Choice words(Writes writes, String change) {
    return new Choice(change, null, writes);
  }

  /** Whether contains() looks for a part of a string. */
  private boolean isText(String attribute) {
    Survey survey = trials.survey();
    AttributeKinds kinds = survey == null ? table.written() : survey.kinds();
    return kinds.count(attribute, ValueKind.S) + kinds.count(attribute, ValueKind.LONG)
        > kinds.count(attribute, ValueKind.OTHER);
  }
}
