package dev.partita.inspect.advice;

import static dev.partita.inspect.advice.Findings.text;

import dev.partita.inspect.remedy.Headroom;
import dev.partita.inspect.remedy.Remedy;
import dev.partita.inspect.remedy.Target;
import dev.partita.inspect.traffic.ResourceUse;
import dev.partita.inspect.traffic.TableUse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The remedies of the findings of one table. They may share an index, or exclude each other. */
final class Proposals {
  private final Map<Finding, Remedy> remedies = new LinkedHashMap<>();
  private final Map<Target, Payoff> newIndexes = new HashMap<>();
  private final List<Payoff> payoffs = new ArrayList<>();
  private final TableUse table;

  Proposals(TableUse table) {
    this.table = table;
  }

  private Stream<Target> targets() {
    return remedies.values().stream().map(Remedy::target).distinct();
  }

  /** The new indexes, without replacements. */
  List<Target> indexes() {
    return targets().filter(target -> target.kind() == Target.Kind.NEW).toList();
  }

  void add(Remedy remedy, Finding finding) {
    remedies.put(finding, remedy);
  }

  /** The subjects of the findings whose remedies read an index and meet a condition. */
  List<String> readers(String index, Predicate<Remedy> condition) {
    return remedies.entrySet().stream()
        .filter(each -> each.getValue().target().index().equals(index))
        .filter(each -> condition.test(each.getValue()))
        .map(each -> each.getKey().subject)
        .toList();
  }

  /** The account of a remedy, which all readers of a new index share. */
  Payoff payoff(Target target) {
    if (!target.isMissing()) {
      return payoff(/* share= */ 0);
    }
    return newIndexes.computeIfAbsent(target, _ -> added(new Payoff(table, target, 1)));
  }

  /** The account of a change in words, which writes a row for a share of the items. */
  Payoff payoff(double share) {
    return added(new Payoff(table, null, share));
  }

  private Payoff added(Payoff payoff) {
    payoffs.add(payoff);
    return payoff;
  }

  /** Completes the findings, after all remedies are known. */
  void conclude(double rate) {
    payoffs.forEach(payoff -> payoff.decide(rate));
    warnOfLimits();
  }

  /** Each index fits the table, but the user must choose if they do not fit together. */
  private void warnOfLimits() {
    Headroom room = Headroom.of(table);
    List<Target> indexes = targets().filter(Target::isMissing).toList();
    for (Target index : indexes) {
      ResourceUse replaced = table.resource(index.index());
      room = (replaced == null ? room : room.without(Target.of(replaced))).with(index);
    }
    if (room.isExceeded()) {
      String warning =
          text(
              "Not all %d indexes that are proposed for this table fit its limit of %s.",
              indexes.size(),
              room.indexes() < 0
                  ? Headroom.INDEXES_MAX + " global indexes"
                  : Headroom.ATTRIBUTES_MAX + " projected attributes");
      remedies.forEach((finding, remedy) -> {
        if (remedy.target().isMissing()) {
          finding.addToChange(warning);
        }
      });
    }
  }
}
