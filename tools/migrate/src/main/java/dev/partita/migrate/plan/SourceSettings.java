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

/** Reads the settings of a table that its description lacks. */
final class SourceSettings {
  private static final Map<String, String> NAMES =
      Map.of(
          "SSEDescription", "the KMS key",
          "Replicas", "replicas in other regions");

  private final Remote source;
  private final TableShape table;
  private final List<String> notCarried = new ArrayList<>();

  SourceSettings(Remote source, TableShape table) {
    this.source = source;
    this.table = table;
  }

  /** The target table as it is during the copy, and all that is not carried over. */
  SchemaReader.NewTable newTable(String name, SchemaReader schemas)
      throws IOException, InterruptedException {
    Map<String, Object> description = new LinkedHashMap<>(table.description().members());
    description.put("TableName", name);
    description.remove("StreamSpecification");
    description.values().removeIf(value -> List.of().equals(new JsonTree(value).value()));
    description.put("Tags", tags());
    SchemaReader.NewTable copy = schemas.read(new JsonTree(description));
    copy.skipped().forEach(member -> notCarried.add(NAMES.getOrDefault(member, member)));
    Map<String, String> byName = Map.of("TableName", table.name());
    if (optional("GetResourcePolicy", Map.of("ResourceArn", table.arn())).get("Policy").isThere()) {
      notCarried.add("the resource policy, which names the source's accounts");
    }
    if (!destinations().isEmpty()) {
      notCarried.add("Kinesis destinations");
    }
    if (optional("DescribeContributorInsights", byName)
        .get("ContributorInsightsStatus")
        .is("ENABLED")) {
      notCarried.add("Contributor Insights");
    }
    var _ = recovery();
    return new SchemaReader.NewTable(copy.request(), List.copyOf(notCarried));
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

  /** What could not be read or is not carried over, so far. */
  List<String> notCarried() {
    return notCarried;
  }

  private List<JsonTree> tags() throws IOException, InterruptedException {
    List<JsonTree> tags = new ArrayList<>();
    Map<String, Object> request = new HashMap<>(Map.of("ResourceArn", table.arn()));
    JsonTree page;
    do {
      page = optional("ListTagsOfResource", request);
      for (JsonTree tag : page.get("Tags").elements()) {
        if (tag.get("Key").text().startsWith("aws:")) {
          notCarried.add("the reserved tag " + tag.get("Key").text());
        } else {
          tags.add(tag);
        }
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
      if (!error.type().equals("PolicyNotFoundException")) {
        notCarried.add("what %s would show (%s)".formatted(operation, error.type()));
      }
      return new JsonTree(null);
    }
  }
}
