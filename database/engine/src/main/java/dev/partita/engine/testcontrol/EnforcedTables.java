package dev.partita.engine.testcontrol;

import dev.partita.engine.metering.Enforcement;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tables whose throughput limits are enforced, or not, whatever holds for the others. */
public final class EnforcedTables implements Enforcement {
  private final Map<String, Boolean> tables = new ConcurrentHashMap<>();
  private volatile Consumer<String> listener = _ -> {};

  EnforcedTables() {}

  /** Reports the name of each table for which something else holds from now on. */
  public void listen(Consumer<String> changed) {
    listener = changed;
  }

  /**
   * Decides for one table.
   *
   * @param isEnforced null for what holds for the others
   */
  public void set(String tableName, @Nullable Boolean isEnforced) {
    if (isEnforced == null) {
      tables.remove(tableName);
    } else {
      tables.put(tableName, isEnforced);
    }
    listener.accept(tableName);
  }

  /** The tables that were decided for, and how. */
  public Map<String, Boolean> tables() {
    return Map.copyOf(tables);
  }

  @Override
  public boolean isEnforced(String tableName, boolean usual) {
    return tables.getOrDefault(tableName, usual);
  }

  void reset() {
    Set.copyOf(tables.keySet()).forEach(table -> set(table, null));
  }
}
