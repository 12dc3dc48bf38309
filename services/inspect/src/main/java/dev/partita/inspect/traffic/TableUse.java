package dev.partita.inspect.traffic;

import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Name;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The use of a table, with the schema that it had last.
 *
 * @param readCapacity provisioned for the table and its indexes; 0 on demand
 * @param vectorIndexes their names; empty from a node of an older version
 * @param vectorAttributes what its vector indexes count towards the limit of projected attributes
 * @param timeToLive the attribute; empty if it is off
 * @param written the attributes of puts and updates
 * @param deletes items
 * @param mix null from a node of an older version
 * @param repetitions in a test suite, the tables that were merged into it; otherwise 0
 * @param resources the table itself, then its indexes
 * @param minuteReads half units by the minute since 1970, for the last hour with traffic
 */
public record TableUse(
    @Name("TableName") String name,
    long readCapacity,
    long writeCapacity,
    @Name("VectorIndex") boolean hasVectorIndex,
    List<String> vectorIndexes,
    long vectorAttributes,
    String timeToLive,
    AttributeKinds written,
    long deletes,
    @Nullable WriteMix mix,
    long repetitions,
    List<ResourceUse> resources,
    Map<String, Long> minuteReads,
    Map<String, Long> minuteWrites)
    implements JsonRecord {

  /** Its puts and updates after the set-up. */
  public WriteMix writeMix() {
    return mix == null ? WriteMix.NONE : mix;
  }

  /** Whether this is its use by a test suite, which says nothing about its load. */
  public boolean isOfSuite() {
    return repetitions > 0;
  }

  /**
   * The items that were written after the set-up. A suite's deletes count as its clean-up, and the
   * puts after them as its next set-up.
   */
  public long laterWrites() {
    return writeMix().puts()
        + writeMix().updates()
        + (isOfSuite() ? 0 : deletes + writeMix().refills());
  }

  /** The table without its indexes. */
  public ResourceUse own() {
    return resources.getFirst();
  }

  /** Its secondary indexes, except vector indexes. */
  public List<ResourceUse> indexes() {
    return resources.subList(1, resources.size());
  }

  /** The table for an empty name, or else the index; null if there is none. */
  public @Nullable ResourceUse resource(String index) {
    return resources.stream().filter(each -> each.index().equals(index)).findFirst().orElse(null);
  }

  /**
   * The same use as one of the tables of a test suite, whose minutes say nothing about capacity.
   */
  public TableUse as(String label) {
    return new TableUse(
        label,
        readCapacity,
        writeCapacity,
        hasVectorIndex,
        vectorIndexes,
        vectorAttributes,
        timeToLive,
        written,
        deletes,
        mix,
        /* repetitions= */ 1,
        resources,
        Map.of(),
        Map.of());
  }

  /** An upper bound of its memory. */
  public long bytes() {
    long bytes = 200L * minuteReads.size() + 300L * vectorIndexes.size();
    for (AttributeKinds kinds : List.of(written, writeMix().updated())) {
      for (String attribute : kinds.counts().keySet()) {
        bytes += AttributeKinds.ATTRIBUTE_BYTES + 2L * attribute.length();
      }
    }
    return bytes + resources.stream().mapToLong(each -> 1_000 + 300L * each.keys().size()).sum();
  }

  TableUse plus(TableUse other) {
    return new TableUse(
        name,
        readCapacity,
        writeCapacity,
        hasVectorIndex || other.hasVectorIndex,
        vectorIndexes.isEmpty() ? other.vectorIndexes : vectorIndexes,
        Math.max(vectorAttributes, other.vectorAttributes),
        timeToLive.isEmpty() ? other.timeToLive : timeToLive,
        written.plus(other.written),
        deletes + other.deletes,
        writeMix().plus(other.writeMix()),
        repetitions + other.repetitions,
        Traffic.merge(resources, other.resources, ResourceUse::index, ResourceUse::plus),
        Traffic.sum(minuteReads, other.minuteReads),
        Traffic.sum(minuteWrites, other.minuteWrites));
  }
}
