package dev.partita.server.disaster;

import dev.partita.backup.disaster.Inventory;
import dev.partita.monitoring.definition.Definition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects an inventory in bounded memory. Identities have their own limit. For one thread. */
public final class InventoryCollector {
  private static final int MONITORING_CHARS_MAX = 8 << 20;
  private static final int NAMED_MAX = 1_000;

  private final Map<String, String> monitoring = new LinkedHashMap<>();
  private final List<String> leftOut = new ArrayList<>();
  private long chars;
  private long unnamed;

  /** Adds a definition, or names it as left out. */
  public void add(Definition definition) {
    String text = definition.text();
    if (chars + text.length() <= MONITORING_CHARS_MAX) {
      chars += text.length();
      monitoring.put(definition.name(), text);
    } else {
      leaveOut(definition.name() + ": only 8 MiB of alarms and auto scaling are archived");
    }
  }

  /** Names a document that cannot be read. */
  public void addDamaged(String name) {
    leaveOut(name + ": it was damaged in the lost database. Create it again");
  }

  private void leaveOut(String line) {
    if (leftOut.size() < NAMED_MAX) {
      leftOut.add(line);
    } else {
      unnamed++;
    }
  }

  /** The inventory with these identities. */
  public Inventory finish(Map<String, String> identities) {
    if (unnamed > 0) {
      leftOut.add(unnamed + " further alarms and parts of auto scaling");
    }
    return new Inventory(identities, monitoring, leftOut, null);
  }
}
