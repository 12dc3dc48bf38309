package dev.partita.dax.codec;

import dev.partita.dax.cbor.CborWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The ConsumedCapacity of one table. */
public final class Capacity {
  private static final int TOTAL = 1;
  private static final int READ = 2;
  private static final int WRITE = 3;
  private static final int TABLE_NAME = 4;
  private static final int TABLE = 5;
  private static final int GLOBAL_INDEXES = 6;
  private static final int LOCAL_INDEXES = 7;

  private final String tableName;

  /** One ConsumedCapacity object for each request that the backend received. */
  private final List<Json> parts = new ArrayList<>();

  private Capacity(String tableName) {
    this.tableName = tableName;
  }

  /** Wraps a ConsumedCapacity object. */
  public static Capacity of(Json json) {
    Capacity capacity = new Capacity(json.get("TableName").text());
    capacity.parts.add(json);
    return capacity;
  }

  /** Writes an array with the sum of these ConsumedCapacity objects for each table. */
  public static void writeSums(CborWriter out, List<Json> objects) {
    Map<String, Capacity> tables = new LinkedHashMap<>();
    for (Json json : objects) {
      tables.computeIfAbsent(json.get("TableName").text(), Capacity::new).parts.add(json);
    }
    out.array(tables.size());
    tables.values().forEach(capacity -> capacity.write(out));
  }

  /** Writes the form that all operations but transactions use. */
  public void write(CborWriter out) {
    CborWriter content = new CborWriter().text(tableName).floating(sum(parts));
    List<Json> table = parts.stream().map(part -> part.get("Table")).filter(Json::exists).toList();
    if (table.isEmpty()) {
      content.nil();
    } else {
      content.floating(sum(table));
    }
    writeIndexSums(content, "GlobalSecondaryIndexes");
    writeIndexSums(content, "LocalSecondaryIndexes");
    out.bytes(content);
  }

  private void writeIndexSums(CborWriter out, String member) {
    Map<String, Double> sums = new LinkedHashMap<>();
    for (Json part : parts) {
      part.get(member)
          .members()
          .forEach((index, units) -> sums.merge(index, sum(List.of(units)), Double::sum));
    }
    if (sums.isEmpty()) {
      out.nil();
    } else {
      out.map(sums.size());
      sums.forEach((index, units) -> out.text(index).floating(units));
    }
  }

  private static double sum(List<Json> objects) {
    return objects.stream().mapToDouble(json -> json.get("CapacityUnits").number()).sum();
  }

  /** Writes an array of these ConsumedCapacity objects in the form that transactions use. */
  public static void writeExtended(CborWriter out, List<Json> objects) {
    out.array(objects.size());
    for (Json json : objects) {
      writeUnits(out.openMap(), json).integer(TABLE_NAME).text(json.get("TableName").text());
      if (json.get("Table").exists()) {
        writeUnits(out.integer(TABLE).openMap(), json.get("Table")).end();
      }
      writeIndexUnits(out, GLOBAL_INDEXES, json.get("GlobalSecondaryIndexes"));
      writeIndexUnits(out, LOCAL_INDEXES, json.get("LocalSecondaryIndexes"));
      out.end();
    }
  }

  private static void writeIndexUnits(CborWriter out, int key, Json indexes) {
    if (indexes.exists()) {
      out.integer(key).map(indexes.members().size());
      indexes.members().forEach((name, units) -> writeUnits(out.text(name).openMap(), units).end());
    }
  }

  private static CborWriter writeUnits(CborWriter out, Json units) {
    writeNumber(out, TOTAL, units.get("CapacityUnits"));
    writeNumber(out, READ, units.get("ReadCapacityUnits"));
    writeNumber(out, WRITE, units.get("WriteCapacityUnits"));
    return out;
  }

  private static void writeNumber(CborWriter out, int key, Json number) {
    if (number.exists()) {
      out.integer(key).floating(number.number());
    }
  }
}
