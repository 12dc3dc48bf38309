package dev.partita.engine.metering;

/** Decides for which tables limits are enforced. */
@FunctionalInterface
public interface Enforcement {
  /** As the server was started, for all tables. */
  Enforcement USUAL = (_, usual) -> usual;

  /**
   * Whether requests to a table are refused when they exceed its throughput.
   *
   * @param usual what holds for tables of which nothing else is known
   */
  boolean isEnforced(String tableName, boolean usual);
}
