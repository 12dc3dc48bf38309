package dev.partita.model.api;

/** What UpdateContributorInsights does. */
public enum ContributorInsightsAction {
  ENABLE,
  DISABLE
}
