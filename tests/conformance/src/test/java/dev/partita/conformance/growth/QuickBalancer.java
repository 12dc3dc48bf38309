package dev.partita.conformance.growth;

import java.util.Map;

/** Makes the balancer act within seconds, on the small tables and loads of tests. */
public final class QuickBalancer {
  /** Environment variables of a node. */
  public static final Map<String, String> SETTINGS =
      Map.of(
          "PARTITA_BALANCE_AFTER", "3",
          "PARTITA_BALANCE_MIN_SIZE", "1M",
          "PARTITA_BALANCE_MIN_LOAD", "20");

  private QuickBalancer() {}
}
