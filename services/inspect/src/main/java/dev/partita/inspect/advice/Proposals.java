package dev.partita.inspect.advice;

import static dev.partita.inspect.advice.Findings.text;

import dev.partita.inspect.remedy.Headroom;
import dev.partita.inspect.remedy.Target;
import dev.partita.inspect.traffic.TableUse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The new indexes that the findings of one table propose. Several findings may share one. */
final class Proposals {
  private final Set<Target> indexes = new LinkedHashSet<>();
  private final Map<Target, Finding> payers = new HashMap<>();
  private final List<Finding> findings = new ArrayList<>();

  List<Target> indexes() {
    return List.copyOf(indexes);
  }

  void add(Target index, Finding finding) {
    indexes.add(index);
    findings.add(finding);
  }

  /** The finding whose saving already includes the cost of the index; if none, this one's does. */
  @Nullable Finding charge(Target index, Finding finding) {
    return payers.putIfAbsent(index, finding);
  }

  /** Each index fits the table, but the user must choose if they do not fit together. */
  void warnOfLimits(TableUse table) {
    Headroom room = Headroom.of(table);
    for (Target index : indexes) {
      room = room.with(index);
    }
    if (room.isExceeded()) {
      String warning =
          text(
              "Not all %d indexes that are proposed for this table fit its limit of %s.",
              indexes.size(),
              room.indexes() < 0
                  ? Headroom.INDEXES_MAX + " global indexes"
                  : Headroom.ATTRIBUTES_MAX + " projected attributes");
      findings.forEach(finding -> finding.append("Change", warning));
    }
  }
}
