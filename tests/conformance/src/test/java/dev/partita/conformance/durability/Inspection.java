package dev.partita.conformance.durability;

import dev.partita.testing.reference.Json;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the data of a restarted server or of a disk with the histories of a load, cut at a
 * moment.
 */
final class Inspection {

  /** Finds tables on a server or disk. */
  @FunctionalInterface
  interface Tables {
    /** The table with this name, after all changes are complete; empty if it does not exist. */
    Optional<Table> find(String name);
  }

  /**
   * A table that was found.
   *
   * @param itemCount the item count that it reports
   * @param itemBytes the size that it reports
   * @param items its actual items
   */
  record Table(boolean isProtected, long itemCount, long itemBytes, Items items) {}

  /**
   * The items of a table.
   *
   * @param versions the version of each key, see {@link VersionedItem#version}
   * @param bytes their size by AWS's rules
   */
  record Items(Map<String, Integer> versions, long bytes) {

    /** Items by key. */
    static Items of(Map<String, Json.ObjectOf> found) {
      Map<String, Integer> versions = new HashMap<>();
      long bytes = 0;
      for (Map.Entry<String, Json.ObjectOf> item : found.entrySet()) {
        int version = VersionedItem.version(item.getKey(), item.getValue());
        versions.put(item.getKey(), version);
        bytes += VersionedItem.byteSize(item.getKey(), version);
      }
      return new Items(versions, bytes);
    }

    int version(String key) {
      return versions.getOrDefault(key, 0);
    }
  }

  /**
   * An error in the data.
   *
   * @param isLoss whether acknowledged data is missing; otherwise there is data that was never
   *     written
   */
  record Finding(boolean isLoss, String text) {}

  private final RecordedLoad load;
  private final long moment;
  private final List<Finding> findings = new ArrayList<>();

  private Inspection(RecordedLoad load, long moment) {
    this.load = load;
    this.moment = moment;
  }

  /** All errors in the data of a server. */
  static List<Finding> of(URI address, RecordedLoad load, long moment) {
    try (TableClient client = new TableClient(address)) {
      return of(name -> served(client, name), load, moment);
    }
  }

  /** All errors in {@code tables}. */
  static List<Finding> of(Tables tables, RecordedLoad load, long moment) {
    Inspection inspection = new Inspection(load, moment);
    load.tables()
        .forEach((name, history) -> {
          Optional<Table> table = tables.find(name);
          if (table.isPresent()) {
            inspection.inspectTable(name, table.get(), history);
          } else {
            inspection.checkTable(name, TableState.ABSENT, history);
          }
        });
    return inspection.findings;
  }

  private static Optional<Table> served(TableClient client, String name) {
    Optional<Table> table =
        client
            .settledTable(name)
            .map(description ->
                new Table(
                    description
                        .member("DeletionProtectionEnabled")
                        .equals(Optional.of(Json.flag(true))),
                    TableClient.number(description, "ItemCount"),
                    TableClient.number(description, "TableSizeBytes"),
                    Items.of(client.scan(name))));
    if (table.isPresent()) {
      // An existing table must accept writes.
      TableClient.succeeded(client.put(name, "afterwards", 1));
    }
    return table;
  }

  private void inspectTable(String name, Table table, History<TableState> history) {
    if (name.equals(RecordedLoad.TABLE)) {
      checkTable(name, new TableState(true, table.isProtected, 0), history);
      load.items().forEach((key, item) -> checkItem(key, table.items.version(key), item));
    } else {
      int version = table.items.version(RecordedLoad.ONLY_KEY);
      checkTable(name, new TableState(true, table.isProtected, version), history);
    }
    inspectCounters(name, table);
  }

  private void inspectCounters(String name, Table table) {
    String counted = table.itemCount + " items of " + table.itemBytes + " bytes";
    String found = table.items.versions.size() + " items of " + table.items.bytes + " bytes";
    if (!counted.equals(found)) {
      report(false, name + " counts " + counted + ", Scan finds " + found);
    }
  }

  private void checkItem(String key, int version, History<Integer> history) {
    List<Integer> possible = history.possibleAt(moment);
    if (version == VersionedItem.HALF_DONE) {
      report(false, key + " is half done");
    } else if (!possible.contains(version)) {
      report(history.had(version), key + " is " + version + ", not one of " + possible);
    }
  }

  /**
   * Table and item are in different groups, so without fsync they may be from different moments.
   */
  private void checkTable(String name, TableState state, History<TableState> history) {
    List<TableState> possible = history.possibleAt(moment);
    if (!possible.contains(state)) {
      report(true, name + " is " + state + ", not one of " + possible);
    }
  }

  private void report(boolean isLoss, String text) {
    findings.add(new Finding(isLoss, text));
  }
}
