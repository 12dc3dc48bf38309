package dev.partita.engine.operation.table;

import dev.partita.base.Clock;
import dev.partita.engine.controlplane.TransitionDelay;
import dev.partita.engine.metadata.ContributorInsights;

/** Contributor Insights are ENABLING for as long as their table would be UPDATING. */
public record InsightsStatus(TransitionDelay transitions, Clock clock) {
  /** Insights are ENABLED at once. */
  static final InsightsStatus IMMEDIATE = new InsightsStatus(TransitionDelay.NONE, Clock.SYSTEM);

  boolean isEnabling(String table, ContributorInsights insights) {
    long delayMillis = transitions.of(table).toMillis();
    return delayMillis > 0 && clock.wallMillis() - insights.since() < delayMillis;
  }

  String of(String table, ContributorInsights insights) {
    return isEnabling(table, insights) ? "ENABLING" : "ENABLED";
  }
}
