package dev.partita.model.api;

/** Which keys Contributor Insights counts. */
public enum ContributorInsightsMode {
  ACCESSED_AND_THROTTLED_KEYS,
  THROTTLED_KEYS
}
