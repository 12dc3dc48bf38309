package dev.partita.cli.heat;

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
}
