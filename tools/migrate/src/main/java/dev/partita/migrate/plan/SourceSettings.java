package dev.partita.migrate.plan;

import dev.partita.client.ApiException;
import dev.partita.client.JsonTree;
import dev.partita.migrate.remote.Remote;
import dev.partita.migrate.remote.TableShape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the settings of a table that its description lacks. */
final class SourceSettings {
  /** The settings that a table has or lacks as a whole. */
  enum Feature {
    DELETION_PROTECTION("deletion protection", true),
    ENCRYPTION("the KMS key", false),
    REPLICAS("replicas in other regions", false),
    POLICY("the resource policy, which names the source's accounts", false),
    STREAM_POLICY("the stream's resource policy", false),
    KINESIS("Kinesis destinations", false),
    INSIGHTS("Contributor Insights", false);

    final String text;

    /** Whether a table that the migration creates gets it. */
    final boolean isCreated;

    Feature(String text, boolean isCreated) {
      this.text = text;
      this.isCreated = isCreated;
    }
  }

  private final Remote source;
  private final TableShape table;
  private final List<String> unknown = new ArrayList<>();

  SourceSettings(Remote source, TableShape table) {
    this.source = source;
    this.table = table;
  }

  /** The target table as it is during the copy, and the skipped members that are no feature. */
  SchemaReader.NewTable newTable(String name, SchemaReader schemas)
      throws IOException, InterruptedException {
    Map<String, Object> description = new LinkedHashMap<>(table.description().members());
    description.put("TableName", name);
    description.keySet().removeAll(Set.of("StreamSpecification", "SSEDescription", "Replicas"));
    description.values().removeIf(value -> List.of().equals(new JsonTree(value).value()));
    description.put(
        "Tags",
        tags().entrySet().stream()
            .filter(tag -> !isReserved(tag.getKey()))
            .map(tag -> Map.of("Key", tag.getKey(), "Value", tag.getValue()))
            .toList());
    return schemas.read(new JsonTree(description));
  }

  boolean has(Feature feature) throws IOException, InterruptedException {
    JsonTree description = table.description();
    return switch (feature) {
      case DELETION_PROTECTION -> description.get("DeletionProtectionEnabled").is("true");
      case ENCRYPTION ->
          description.get("SSEDescription").get("Status").text().matches("ENABL.*|UPDATING");
      case REPLICAS -> !table.otherRegions(source.endpoint().region()).isEmpty();
      case POLICY -> hasPolicy(table.arn());
      case STREAM_POLICY -> !table.streamArn().isEmpty() && hasPolicy(table.streamArn());
      case KINESIS -> !destinations().isEmpty();
      case INSIGHTS ->
          optional("DescribeContributorInsights", Map.of("TableName", table.name()))
              .get("ContributorInsightsStatus")
              .is("ENABLED");
    };
  }

  private boolean hasPolicy(String arn) throws IOException, InterruptedException {
    return optional("GetResourcePolicy", Map.of("ResourceArn", arn)).get("Policy").isThere();
  }

  /** The ARNs of the Kinesis streams that get the table's changes. */
  List<String> destinations() throws IOException, InterruptedException {
    return optional("DescribeKinesisStreamingDestination", Map.of("TableName", table.name()))
        .get("KinesisDataStreamDestinations")
        .elements()
        .stream()
        .filter(destination -> !destination.get("DestinationStatus").is("DISABLED"))
        .map(destination -> destination.get("StreamArn").text())
        .toList();
  }

  /** The specification of point-in-time recovery; empty if it is disabled. */
  Map<String, Object> recovery() throws IOException, InterruptedException {
    JsonTree recovery =
        optional("DescribeContinuousBackups", Map.of("TableName", table.name()))
            .get("ContinuousBackupsDescription")
            .get("PointInTimeRecoveryDescription");
    Map<String, Object> specification = new LinkedHashMap<>();
    if (recovery.get("PointInTimeRecoveryStatus").is("ENABLED")) {
      specification.put("PointInTimeRecoveryEnabled", true);
      if (recovery.get("RecoveryPeriodInDays").isThere()) {
        specification.put("RecoveryPeriodInDays", recovery.get("RecoveryPeriodInDays"));
      }
    }
    return specification;
  }

  /** What could not be read so far. */
  List<String> unknown() {
    return unknown;
  }

  /** Whether only AWS may set this tag. */
  static boolean isReserved(String tagKey) {
    return tagKey.startsWith("aws:");
  }

  Map<String, String> tags() throws IOException, InterruptedException {
    Map<String, String> tags = new LinkedHashMap<>();
    Map<String, Object> request = new HashMap<>(Map.of("ResourceArn", table.arn()));
    JsonTree page;
    do {
      page = optional("ListTagsOfResource", request);
      for (JsonTree tag : page.get("Tags").elements()) {
        tags.put(tag.get("Key").text(), tag.get("Value").text());
      }
      request.put("NextToken", page.get("NextToken"));
    } while (page.get("NextToken").isThere());
    return tags;
  }

  /** Other servers lack some of these operations, and may fail with status 500. */
  private JsonTree optional(String operation, Map<String, ?> request)
      throws IOException, InterruptedException {
    try {
      return source.hastyClient().send(operation, new JsonTree(request));
    } catch (ApiException error) {
      if (!error.type().matches("(PolicyNotFound|UnknownOperation)Exception")) {
        unknown.add(
            "what %s would show on the %s (%s)".formatted(operation, source.role(), error.type()));
      }
      return new JsonTree(null);
    }
  }
}
