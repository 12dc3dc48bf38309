package dev.partita.migrate.remote;

import dev.partita.client.JsonTree;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The description of a table. */
public record TableShape(JsonTree description) {
  /** What AWS serves at once for a new on-demand table. */
  private static final double ON_DEMAND_READ_UNITS = 12_000;

  /** The name. */
  public String name() {
    return description.get("TableName").text();
  }

  /** The ARN. */
  public String arn() {
    return description.get("TableArn").text();
  }

  /** Differs from the id of any other table, also of an earlier one with this name. */
  public String id() {
    JsonTree id = description.get("TableId");
    return id.isThere() ? id.text() : arn() + "@" + description.get("CreationDateTime").text();
  }

  /** The names of the key attributes. */
  public List<String> keyNames() {
    return description.get("KeySchema").elements().stream()
        .map(key -> key.get("AttributeName").text())
        .toList();
  }

  /** The type of a key attribute: S, N or B. */
  public String type(String attribute) {
    return description.get("AttributeDefinitions").elements().stream()
        .filter(definition -> definition.get("AttributeName").is(attribute))
        .map(definition -> definition.get("AttributeType").text())
        .collect(Collectors.joining());
  }

  /** The approximate number of items. */
  public long items() {
    return description.get("ItemCount").number().longValue();
  }

  /** The approximate size. */
  public long bytes() {
    return description.get("TableSizeBytes").number().longValue();
  }

  /** The ARN of the enabled stream; empty if there is none. */
  public String streamArn() {
    return streamViewType().isEmpty() ? "" : description.get("LatestStreamArn").text();
  }

  /** The view type of the enabled stream; empty if there is none. */
  public String streamViewType() {
    JsonTree stream = description.get("StreamSpecification");
    return stream.get("StreamEnabled").is("true") ? stream.get("StreamViewType").text() : "";
  }

  /** The provisioned units of {@code kind} Read or Write; 0 for an on-demand table. */
  public double provisioned(String kind) {
    return description.get("BillingModeSummary").get("BillingMode").is("PAY_PER_REQUEST")
        ? 0
        : units("ProvisionedThroughput", kind + "CapacityUnits");
  }

  /** The read units per second that the table can serve. */
  public double readCapacity() {
    if (provisioned("Read") > 0) {
      return provisioned("Read");
    }
    double warm = Math.max(ON_DEMAND_READ_UNITS, units("WarmThroughput", "ReadUnitsPerSecond"));
    double limit = units("OnDemandThroughput", "MaxReadRequestUnits");
    return limit > 0 ? Math.min(limit, warm) : warm;
  }

  private double units(String setting, String member) {
    return description.get(setting).get(member).number().doubleValue();
  }

  /** The descriptions of the local, global and vector indexes. */
  public List<JsonTree> indexes() {
    return Stream.of("LocalSecondaryIndexes", "GlobalSecondaryIndexes", "VectorIndexes")
        .flatMap(kind -> description.get(kind).elements().stream())
        .toList();
  }

  /** The names of the indexes, sorted. */
  public List<String> indexNames() {
    return indexes().stream().map(index -> index.get("IndexName").text()).sorted().toList();
  }

  /** The ARN of the KMS key; empty if AWS owns the key. */
  public String kmsKey() {
    return description.get("SSEDescription").get("KMSMasterKeyArn").text();
  }

  /** The regions of the other replicas of a global table. */
  public List<String> otherRegions(String own) {
    return description.get("Replicas").elements().stream()
        .map(replica -> replica.get("RegionName").text())
        .filter(region -> !region.equals(own))
        .toList();
  }

  /** Whether this global table has a replica in a region. */
  public boolean hasReplicaIn(String region) {
    return description.get("Replicas").elements().stream()
        .anyMatch(replica -> replica.get("RegionName").is(region));
  }

  /** What a copy of this table lacks: its key schema, or an index. */
  public List<String> missingIn(TableShape copy) {
    List<String> missing = new ArrayList<>();
    if (!keys(description).equals(copy.keys(copy.description))) {
      missing.add("the key " + keys(description));
    }
    List<String> present = copy.indexes().stream().map(copy::definition).toList();
    for (JsonTree index : indexes()) {
      if (!index.get("IndexStatus").is("DELETING") && !present.contains(definition(index))) {
        missing.add("the index " + definition(index));
      }
    }
    return missing;
  }

  private List<String> keys(JsonTree owner) {
    return owner.get("KeySchema").elements().stream()
        .map(key -> key.get("AttributeName").text())
        .map(name -> name + ":" + type(name))
        .toList();
  }

  private String definition(JsonTree index) {
    JsonTree projection = index.get("Projection");
    List<String> included =
        projection.get("NonKeyAttributes").elements().stream()
            .map(JsonTree::text)
            .sorted()
            .toList();
    return "%s %s %s%s"
        .formatted(
            index.get("IndexName").text(),
            index.get("VectorAttribute").isThere() ? vector(index) : keys(index),
            projection.get("ProjectionType").text(),
            included.isEmpty() ? "" : " " + included);
  }

  private static String vector(JsonTree index) {
    return "%s(%s) %s %s"
        .formatted(
            index.get("VectorAttribute").get("AttributeName").text(),
            index.get("Dimensions").text(),
            index.get("DistanceFunction").text(),
            index.get("SearchSchema").elements().stream()
                .map(each ->
                    each.get("AttributeName").text()
                        + ":"
                        + each.get("SearchSchemaElementType").text())
                .sorted()
                .toList());
  }
}
