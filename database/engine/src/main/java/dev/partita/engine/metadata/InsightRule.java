package dev.partita.engine.metadata;

import dev.partita.model.KeySchema;
import dev.partita.model.api.ContributorInsightsMode;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A rule that counts keys of a table or global index.
 *
 * <p>Source: AWS, "How CloudWatch Contributor Insights for DynamoDB works".
 *
 * @param index the name of the global index; empty for the table
 */
public record InsightRule(String table, String index, Kind kind, long since) {

  /** What is counted. */
  public enum Kind {
    /** The partition keys that are used. */
    PKC,
    /** The partition keys that are throttled. */
    PKT,
    /** The keys of items that are used. */
    SKC,
    /** The keys of items that are throttled. */
    SKT;

    /** Whether keys are counted with the sort key. */
    public boolean isOfItems() {
      return this == SKC || this == SKT;
    }

    /** Whether only accesses beyond a limit count. */
    public boolean isOfThrottles() {
      return this == PKT || this == SKT;
    }
  }

  /** The rules of a table and its global indexes. */
  public static List<InsightRule> of(TableDescriptor table) {
    List<InsightRule> rules = new ArrayList<>();
    switchedOn(table)
        .forEach((index, insights) -> {
          KeySchema key = index.isEmpty() ? table.keySchema() : keyOf(table, index);
          for (Kind kind : Kind.values()) {
            if ((kind.isOfThrottles()
                    || insights.mode() == ContributorInsightsMode.ACCESSED_AND_THROTTLED_KEYS)
                && (!kind.isOfItems() || !key.sortKeys().isEmpty())) {
              rules.add(new InsightRule(table.name(), index, kind, insights.since()));
            }
          }
        });
    return rules;
  }

  /** Where keys are counted, by the name of the index; those of deleted indexes do not matter. */
  public static SortedMap<String, ContributorInsights> switchedOn(TableDescriptor table) {
    SortedMap<String, ContributorInsights> insights = new TreeMap<>(table.settings().insights());
    insights.keySet().removeIf(index -> !index.isEmpty() && table.index(index) == null);
    return insights;
  }

  private static KeySchema keyOf(TableDescriptor table, String index) {
    Index found = table.index(index);
    return found == null ? table.keySchema() : found.key();
  }

  /** Its name in Amazon CloudWatch. */
  public String name() {
    return "DynamoDBContributorInsights-%s-%s%s-%d"
        .formatted(kind, table, index.isEmpty() ? "" : "-" + index, since);
  }
}
