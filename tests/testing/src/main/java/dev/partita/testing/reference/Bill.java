package dev.partita.testing.reference;

import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The capacity units that all operations together have used, as AWS publishes them in the metrics
 * ConsumedReadCapacityUnits and ConsumedWriteCapacityUnits.
 */
public final class Bill {

  private final SortedMap<Resource, Double> units = new TreeMap<>();

  /**
   * What units are charged to.
   *
   * @param index a global index; empty for the table with its local indexes
   */
  public record Resource(String table, String index, boolean isWrite)
      implements Comparable<Resource> {

    private static final Comparator<Resource> ORDER =
        Comparator.comparing(Resource::table)
            .thenComparing(Resource::index)
            .thenComparing(Resource::isWrite);

    @Override
    public int compareTo(Resource other) {
      return ORDER.compare(this, other);
    }
  }

  void read(String table, Consumption consumption) {
    add(table, consumption, false);
  }

  void write(String table, Consumption consumption) {
    add(table, consumption, true);
  }

  private void add(String table, Consumption consumption, boolean isWrite) {
    double own = consumption.table();
    for (double local : consumption.local().values()) {
      own += local;
    }
    units.merge(new Resource(table, "", isWrite), own, Double::sum);
    consumption
        .global()
        .forEach(
            (index, cost) -> units.merge(new Resource(table, index, isWrite), cost, Double::sum));
  }

  /**
   * Adds what a Scan cost by its response. A model cannot know it: units are rounded up in each
   * partition, and which items are in which is unknown.
   *
   * @param consumed a ConsumedCapacity with indexes
   */
  public void readAsReported(Json.ObjectOf consumed) {
    String table = consumed.text("TableName").orElseThrow();
    consumed.member("Table").ifPresent(units -> read(table, Consumption.ofTable(reported(units))));
    indexes(consumed, "LocalSecondaryIndexes")
        .values()
        .forEach(units -> read(table, Consumption.ofTable(reported(units))));
    indexes(consumed, "GlobalSecondaryIndexes")
        .forEach((index, units) ->
            this.units.merge(new Resource(table, index, false), reported(units), Double::sum));
  }

  private static SortedMap<String, Json> indexes(Json.ObjectOf consumed, String member) {
    return ((Json.ObjectOf) consumed.member(member).orElse(Json.object())).members();
  }

  private static double reported(Json units) {
    Json number = ((Json.ObjectOf) units).member("CapacityUnits").orElseThrow();
    return ((Json.Numeral) number).number().doubleValue();
  }

  /** The units by what they are charged to. */
  public SortedMap<Resource, Double> units() {
    return new TreeMap<>(units);
  }
}
