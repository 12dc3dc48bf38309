package dev.partita.cli.heat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.cli.options.Surroundings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HeatReportTest {
  @Test
  void keysAreEscapedAndListedOnlyIfTheyHaveAShare() {
    String key = "\u001b[31mred\nnext";
    List<Object> keys =
        List.of(Map.of("Key", key, "Units", 900), Map.of("Key", "cold", "Units", 1));
    Map<String, Object> partition =
        Map.of("FirstHash", "0".repeat(16), "WriteUnits", 1000, "HottestKeys", keys);
    String report =
        HeatReport.of(
            Map.of("TableName", "t", "Partitions", List.of(partition), "Advice", List.of(key)),
            Surroundings.NONE);
    assertTrue(report.contains("\\u001b[31mred\\nnext 90%"), report);
    assertFalse(report.contains("\u001b") || report.contains("cold"), report);
  }

  private static Map<String, Object> period(String time, double throttled, String key) {
    Map<String, Object> partition =
        Map.of(
            "FirstHash", "4".repeat(16),
            "LastHash", "7".repeat(16),
            "WriteUnits", 10,
            "Throttled", Map.of("TableWriteKeyRangeThroughputExceeded", throttled),
            "HottestKeys", List.of(Map.of("Key", key, "Units", 10)));
    return Map.of(
        "Time", time, "Seconds", 5, "Partitions", List.of(partition), "Advice", List.of(key));
  }

  @Test
  void aPeriodWithOnlyThrottlesNamesTheKeyThatUsedUpTheUnits() {
    Map<String, Object> partition =
        Map.of(
            "Throttled", Map.of("TableWriteKeyRangeThroughputExceeded", 7),
            "HottestKeys", List.of(Map.of("Key", "id=hot", "Units", 0)));
    assertEquals("id=hot", HeatReport.keys(partition));
  }

  @Test
  void theHistoryCountsAllThrottlesAndShowsTheWorstPeriod() {
    List<Map<String, Object>> periods =
        List.of(
            period("2026-01-01T12:00:00Z", 30, "\u001bworst"),
            period("2026-01-01T12:00:05Z", 0.4, "mild"));
    String report = PastReport.of(periods, /* isEnforced= */ true, Surroundings.NONE);
    assertTrue(report.matches("(?s).*152 throttled between \\S+:00 and \\S+:10\n.*"), report);
    assertTrue(report.contains("4444-7777") && report.contains("then: \\u001bworst"), report);
    assertFalse(report.contains("\u001b") || report.contains("mild"), report);
  }
}
