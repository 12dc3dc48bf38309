package dev.partita.server.admin;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The age of the changes that are not yet archived, delivered to Kinesis or replicated. */
final class BacklogMetrics {
  /** An outage delays all tables, which must not multiply the series. */
  private static final int TABLES_MAX = 10;

  /** Younger backlogs are normal, and would create series that come and go. */
  private static final long TABLE_MILLIS_MIN = 30_000;

  private static final double MILLIS_PER_SECOND = 1_000;

  private BacklogMetrics() {}

  static void write(MetricsText text, Function<ChangeConsumer, Map<String, Long>> agesMillis) {
    Map<String, List<Map.Entry<String, Long>>> oldest = new TreeMap<>();
    for (ChangeConsumer consumer : ChangeConsumer.values()) {
      oldest.put(
          consumer.label(),
          agesMillis.apply(consumer).entrySet().stream()
              .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
              .limit(TABLES_MAX)
              .toList());
    }
    String all = "partita_backlog_age_seconds";
    text.gauge(all, "Age of the oldest change that is not archived, delivered or replicated.");
    oldest.forEach((consumer, tables) -> {
      long millis = tables.isEmpty() ? 0 : tables.getFirst().getValue();
      text.sample(all, millis / MILLIS_PER_SECOND, "consumer", consumer);
    });
    String each = "partita_table_backlog_age_seconds";
    text.gauge(each, "Age of the backlog of the tables that are furthest behind.");
    oldest.forEach((consumer, tables) -> {
      for (Map.Entry<String, Long> table : tables) {
        if (table.getValue() >= TABLE_MILLIS_MIN) {
          double seconds = table.getValue() / MILLIS_PER_SECOND;
          text.sample(each, seconds, "table", table.getKey(), "consumer", consumer);
        }
      }
    });
  }
}
