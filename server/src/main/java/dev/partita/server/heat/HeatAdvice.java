package dev.partita.server.heat;

import dev.partita.engine.capacity.Capacities;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The known remedy for what limits a table or global index.
 *
 * <p>Source: AWS, "Resolving throttling issues in Amazon DynamoDB" and "Best practices for
 * designing and using partition keys".
 */
final class HeatAdvice {
  private static final double BUSY_SHARE = 0.8;

  /** A date, a time or a number of seconds or milliseconds since 1970. */
  private static final Pattern TIME =
      Pattern.compile(".*=(\\d{4}-\\d{2}(-\\d{2}.*)?|1\\d{9}|1\\d{12})");

  private static final String SUFFIX =
      "write to several keys instead, such as with a suffix from 0 to 9 (write sharding)";

  private HeatAdvice() {}

  /**
   * What to do; null if nothing is wrong.
   *
   * @param name of the table or index
   * @param partitions those of the table or index
   */
  static @Nullable String of(
      String name, List<PartitionHeat> partitions, Capacities.Settings limits) {
    String exceeded = mostRefused(partitions);
    if (exceeded.contains("MaxOnDemand")) {
      return name + " uses the most that is set for it: raise that";
    } else if (exceeded.contains("Provisioned")) {
      return name + " has too few units: raise them, or change the table to on demand";
    } else if (exceeded.contains("AccountLimit")) {
      return name + " has reached the quota of an account: on AWS, ask for a higher one";
    }
    List<PartitionHeat> busy =
        partitions.stream().filter(partition -> isBusy(partition, limits)).toList();
    return busy.stream()
        .max(
            Comparator.comparingDouble(PartitionHeat::refusedSum)
                .thenComparingDouble(PartitionHeat::units))
        .map(partition -> ofPartition(name, partition, busy.size() > 1))
        .orElse(null);
  }

  private static String mostRefused(List<PartitionHeat> partitions) {
    return partitions.stream()
        .flatMap(partition -> partition.refused().entrySet().stream())
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse("");
  }

  private static boolean isBusy(PartitionHeat partition, Capacities.Settings limits) {
    return partition.refusedSum() > 0
        || partition.writeUnits() > BUSY_SHARE * limits.partitionWriteUnits()
        || partition.readUnits() > BUSY_SHARE * limits.partitionReadUnits();
  }

  private static String ofPartition(String name, PartitionHeat partition, boolean several) {
    String busy =
        several
            ? "several partitions of " + name + " are busy"
            : "one partition of " + name + " is busy";
    String key =
        partition.hotKeys().entrySet().stream()
            .max(Map.Entry.comparingByValue())
            .map(Map.Entry::getKey)
            .orElse("a key");
    return switch (partition.splitHelp()) {
      case HELPS ->
          TIME.matcher(key).matches()
              ? key + " gets all that is new: " + SUFFIX
              : busy + (several ? ": splits share their load" : ": a split shares its load");
      case UNKNOWN -> busy;
      case ONE_ITEM ->
          key + " is too hot for one partition, and no split helps: " + SUFFIX + ", or cache reads";
      case KEYS_IN_ORDER ->
          key + " is used in the order of its sort keys, and no split helps: " + SUFFIX;
      case LOCAL_INDEX ->
          key
              + " is too hot for one partition, and the table's local index keeps it there: use a"
              + " global index instead, or "
              + SUFFIX;
    };
  }
}
