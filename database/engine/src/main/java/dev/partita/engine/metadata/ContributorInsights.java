package dev.partita.engine.metadata;

import dev.partita.model.api.ContributorInsightsMode;

/**
 * That the keys of a table or global index are counted.
 *
 * @param since milliseconds since 1970
 */
public record ContributorInsights(ContributorInsightsMode mode, long since) {}
