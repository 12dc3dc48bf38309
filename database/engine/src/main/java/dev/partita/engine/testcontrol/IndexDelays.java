package dev.partita.engine.testcontrol;

import dev.partita.engine.globalindex.PropagationDelay;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** How long the global indexes of a table lag behind it: as set, or as on AWS. */
public final class IndexDelays implements PropagationDelay {
  private final Map<String, Long> millisByTable = new ConcurrentHashMap<>();

  private final AwsChance chance;

  IndexDelays(AwsChance chance) {
    this.chance = chance;
  }

  /** Sets the delay of a table; 0 for none, {@link #HELD} to propagate nothing to its indexes. */
  public void delay(String tableName, long millis) {
    if (millis == 0) {
      millisByTable.remove(tableName);
    } else {
      millisByTable.put(tableName, millis);
    }
  }

  @Override
  public long millis(String tableName) {
    Long millis = millisByTable.get(tableName);
    return millis == null ? chance.indexLagMillis(tableName) : millis;
  }

  /** Whether a delay is set for a table. */
  public boolean isSet(String tableName) {
    return millisByTable.containsKey(tableName);
  }

  /** The delays that are set, {@link #HELD} among them, by table. */
  public Map<String, Long> delays() {
    return Map.copyOf(millisByTable);
  }

  void reset() {
    millisByTable.clear();
  }
}
