package dev.partita.inspect.traffic;

import static dev.partita.json.JsonType.NUMBER;
import static dev.partita.json.JsonType.TEXT;
import static dev.partita.json.JsonType.listOf;
import static dev.partita.json.JsonType.mapOf;

import dev.partita.json.RecordCodec;
import java.util.List;
import java.util.Map;

/**
 * The use of a table, with the schema that it had last.
 *
 * @param readCapacity provisioned for the table and its indexes; 0 on demand
 * @param resources the table itself, then its indexes
 * @param minuteReads half units by the minute since 1970, for the last hour with traffic
 */
public record TableUse(
    String name,
    long readCapacity,
    long writeCapacity,
    List<ResourceUse> resources,
    Map<String, Long> minuteReads,
    Map<String, Long> minuteWrites) {
  static final RecordCodec<TableUse> CODEC =
      new RecordCodec<>(json ->
          new TableUse(
              json.member("TableName", TEXT, TableUse::name),
              json.member("ReadCapacity", NUMBER, TableUse::readCapacity),
              json.member("WriteCapacity", NUMBER, TableUse::writeCapacity),
              json.member("Resources", listOf(ResourceUse.CODEC), TableUse::resources),
              json.member("MinuteReads", mapOf(NUMBER), TableUse::minuteReads),
              json.member("MinuteWrites", mapOf(NUMBER), TableUse::minuteWrites)));

  /** The table without its indexes. */
  public ResourceUse own() {
    return resources.getFirst();
  }

  /** Its secondary indexes, except vector indexes. */
  public List<ResourceUse> indexes() {
    return resources.subList(1, resources.size());
  }

  TableUse plus(TableUse other) {
    return new TableUse(
        name,
        readCapacity,
        writeCapacity,
        Traffic.merge(resources, other.resources, ResourceUse::index, ResourceUse::plus),
        Traffic.sum(minuteReads, other.minuteReads),
        Traffic.sum(minuteWrites, other.minuteWrites));
  }
}
