package dev.partita.conformance.nemesis;

import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.growth.QuickBalancer;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The settings of all nodes in a run of the nemesis.
 *
 * @param stalenessMax the bound that these settings promise for eventually consistent reads
 */
record NemesisSettings(Map<String, String> environment, Duration stalenessMax) {
  private static final String STALENESS_MAX = "PARTITA_STALENESS_MAX";
  private static final String INDEX_WAIT_MAX = "PARTITA_INDEX_WAIT_MAX";
  private static final String GROUPS = "PARTITA_REPLICATION_GROUPS";

  /** The bound is the manual's, so that the run also checks the default itself. */
  static final NemesisSettings DEFAULTS =
      new NemesisSettings(
          Map.of(
              STALENESS_MAX,
              ServerCluster.SHIPPED_DEFAULT,
              GROUPS,
              ServerCluster.SHIPPED_DEFAULT,
              INDEX_WAIT_MAX,
              ServerCluster.SHIPPED_DEFAULT),
          Duration.ofSeconds(1));

  /** An impatient balancer, and other settings that the seed chooses. */
  static NemesisSettings draw(long seed) {
    RandomGenerator random = new SplittableRandom(seed);
    Map<String, String> environment = new TreeMap<>(QuickBalancer.SETTINGS);
    String stalenessMillis = choose(random, "0", "100", "300", "2000");
    environment.put(STALENESS_MAX, stalenessMillis);
    environment.put(GROUPS, choose(random, "1", "2", "3"));
    environment.put("PARTITA_BALANCE_AFTER", choose(random, "3", "10"));
    environment.put("PARTITA_BALANCE_BANDWIDTH", choose(random, "4M", "32M", "256M"));
    environment.put("PARTITA_AUTH_STALENESS_MAX", choose(random, "5", "10"));
    environment.put(INDEX_WAIT_MAX, choose(random, "0", "500"));
    return new NemesisSettings(environment, Duration.ofMillis(Long.parseLong(stalenessMillis)));
  }

  private static String choose(RandomGenerator random, String... values) {
    return values[random.nextInt(values.length)];
  }
}
