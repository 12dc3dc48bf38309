package dev.partita.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BacklogMetricsTest {
  @Test
  void onlyTheTablesThatAreFurthestBehindHaveSeries() {
    Map<String, Long> stalled = new HashMap<>();
    for (int table = 1; table <= 2_500; table++) {
      stalled.put("t" + table, table * 1_000L);
    }
    MetricsText text = new MetricsText();
    BacklogMetrics.write(
        text,
        consumer ->
            switch (consumer) {
              case ARCHIVE -> Map.of("young", 4_500L);
              case KINESIS -> stalled;
              case REPLICATION -> Map.of();
            });
    List<String> expected = new ArrayList<>();
    expected.add("partita_backlog_age_seconds{consumer=\"archive\"} 4.5");
    expected.add("partita_backlog_age_seconds{consumer=\"kinesis\"} 2500.0");
    expected.add("partita_backlog_age_seconds{consumer=\"replication\"} 0.0");
    for (int table = 2_500; table > 2_490; table--) {
      expected.add(
          "partita_table_backlog_age_seconds{table=\"t%d\",consumer=\"kinesis\"} %d.0"
              .formatted(table, table));
    }
    assertEquals(expected, text.toString().lines().filter(line -> !line.startsWith("#")).toList());
  }
}
