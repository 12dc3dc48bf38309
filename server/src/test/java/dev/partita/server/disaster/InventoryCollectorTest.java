package dev.partita.server.disaster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.backup.disaster.Inventory;
import dev.partita.monitoring.definition.Definition;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InventoryCollectorTest {
  @Test
  void whatDoesNotFitIsNamedOrCounted() {
    InventoryCollector collector = new InventoryCollector();
    for (int i = 0; i < 2_000; i++) {
      collector.add(
          new Definition(
              "PutMetricAlarm",
              Map.of("AlarmName", "a" + i, "AlarmDescription", "x".repeat(10_000))));
    }
    Inventory inventory = collector.finish(Map.of());
    int kept = inventory.monitoring().size();
    assertTrue(kept > 800 && kept < 840, "kept " + kept);
    assertTrue(inventory.leftOut().getFirst().startsWith("alarm a" + kept + ":"));
    assertEquals(1_001, inventory.leftOut().size());
    assertTrue(inventory.leftOut().getLast().startsWith((1_000 - kept) + " further"));
  }
}
