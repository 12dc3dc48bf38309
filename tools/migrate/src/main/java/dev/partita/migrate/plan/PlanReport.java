package dev.partita.migrate.plan;

import dev.partita.client.JsonTree;
import dev.partita.migrate.export.ExportLocation;
import dev.partita.migrate.remote.AwsHosts;
import dev.partita.migrate.remote.Remote;
import dev.partita.migrate.remote.TableShape;
import dev.partita.migrate.state.Pace;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes a migration before it begins. */
public record PlanReport(Request request, List<TablePlan> tables, Remote source, Remote target) {
  /** A copy of this duration is worth a hint at how to shorten it. */
  private static final Duration LONG = Duration.ofMinutes(1);

  private static final List<String> READS =
      List.of("DescribeTable", "DescribeTimeToLive", "Scan", "BatchGetItem");
  private static final List<String> WRITES =
      List.of("BatchWriteItem", "PutItem", "DeleteItem", "GetItem", "UpdateItem");
  private static final List<String> STREAM =
      List.of("DescribeStream", "GetShardIterator", "GetRecords");
  private static final List<String> SETTINGS =
      List.of(
          "ListTagsOfResource",
          "DescribeContinuousBackups",
          "GetResourcePolicy",
          "DescribeKinesisStreamingDestination",
          "DescribeContributorInsights");
  private static final List<String> STREAM_SETTINGS = List.of("GetResourcePolicy");
  private static final List<String> SETUP =
      List.of(
          "CreateTable",
          "TagResource",
          "UpdateTable",
          "UpdateTimeToLive",
          "UpdateContinuousBackups");

  /** Each table's size, duration and cost. */
  public List<String> summary() {
    List<String> lines = new ArrayList<>();
    for (TablePlan plan : tables) {
      Estimate estimate = Estimate.of(plan, request);
      lines.add(
          "%s -> %s (%s): about %s items, %s"
              .formatted(
                  plan.source().name(),
                  plan.target(),
                  plan.create() == null
                      ? "an empty table, which keeps its settings"
                      : "a new table",
                  Figures.count(estimate.items()),
                  Figures.size(estimate.bytes())));
      lines.addAll(duration(estimate));
      if (plan.create() != null && estimate.writing().compareTo(estimate.reading()) > 0) {
        lines.add(
            "  duration if the target enforces the provisioned write capacity: "
                + Figures.duration(estimate.writing()));
      }
      lines.add("  cost on AWS: " + cost(estimate));
      if (!request.selection().once() && plan.source().streamArn().isEmpty()) {
        lines.add("  change to the source: a stream is enabled");
      } else if (!request.selection().once() && !plan.source().streamViewType().startsWith("NEW")) {
        lines.add("  the stream has no new images, so each change also costs a read of the source");
      }
      List<String> regions = plan.source().otherRegions(source.endpoint().region());
      if (!request.selection().once() && !regions.isEmpty()) {
        lines.add("  before finish, also stop the writers in " + String.join(", ", regions));
      }
      plan.echoes().forEach(echo -> lines.add("  " + echo));
    }
    lines.add("Never carried over: backups, auto scaling, alarms, triggers and IAM identities.");
    return lines;
  }

  private boolean exports() {
    return !request.selection().export().isEmpty();
  }

  private List<String> duration(Estimate estimate) {
    String scan =
        "at least %s, at %s read units per second"
            .formatted(
                Figures.duration(estimate.reading()),
                BigDecimal.valueOf(estimate.readBudget()).stripTrailingZeros().toPlainString());
    List<String> lines = new ArrayList<>();
    lines.add(
        exports()
            ? "  duration: that of the export and its writes; a verification takes " + scan
            : "  duration: " + scan);
    if (estimate.reading().compareTo(LONG) >= 0) {
      Pace pace = request.pace();
      lines.add(
          "  the read budget is the limit: "
              + (pace.readUnits() > 0
                  ? "raise --read-units"
                  : "%d %% of the table's %s units; raise --read-share, or set --read-units"
                      .formatted(
                          pace.readPercent(),
                          Figures.count(estimate.plan().source().readCapacity())))
              + (exports() || !request.selection().isWhole()
                  ? ""
                  : "; with --export the copy needs none"));
    }
    return lines;
  }

  private String cost(Estimate estimate) {
    String cost =
        "%s for %s read units and the transfer"
            .formatted(
                Figures.dollars(estimate.scanDollars()), Figures.count(estimate.readUnits()));
    if (exports()) {
      String export =
          Figures.dollars(estimate.exportDollars()) + " for the export and the transfer";
      cost = request.selection().once() ? export : export + "; " + cost;
    }
    if (!request.selection().once()) {
      cost +=
          (exports() ? "" : ", again")
              + " for each verify and finish; at least %s a day for the stream"
                  .formatted(Figures.dollars(estimate.streamDollarsPerDay()));
    }
    return AwsHosts.isAws(target.endpoint().address())
        ? cost + "; up to " + Figures.dollars(estimate.writeDollars()) + " for the writes"
        : cost;
  }

  /** The least IAM policies, each on one line. */
  public List<String> policies() throws IOException {
    List<String> sources = tables.stream().map(plan -> plan.source().arn()).toList();
    List<String> targets =
        tables.stream().map(plan -> "arn:*:dynamodb:*:*:table/" + plan.target()).toList();
    List<String> streamless =
        tables.stream()
            .map(TablePlan::source)
            .filter(table -> table.streamArn().isEmpty())
            .map(TableShape::arn)
            .toList();
    List<Object> reading =
        new ArrayList<>(List.of(statement(sources, "", List.of(READS, SETTINGS))));
    if (request.selection().once()) {
      reading.add(statement(sources, "/stream/*", List.of(STREAM_SETTINGS)));
    } else {
      reading.add(statement(sources, "/stream/*", List.of(STREAM, STREAM_SETTINGS)));
      if (!streamless.isEmpty()) {
        reading.add(statement(streamless, "", List.of(List.of("UpdateTable"))));
      }
    }
    reading.addAll(otherStatements(sources));
    List<String> lines = new ArrayList<>();
    lines.add("Policy for the source: " + policy(reading));
    lines.add(
        "Policy for the target: "
            + policy(
                List.of(
                    statement(targets, "", List.of(READS, SETTINGS, WRITES, SETUP)),
                    statement(targets, "/stream/*", List.of(STREAM_SETTINGS)))));
    if (!request.selection().once()) {
      lines.add(
          "With --reverse, also for the source: "
              + policy(List.of(statement(sources, "", List.of(WRITES)))));
      lines.add(
          "With --reverse, also for the target: "
              + policy(List.of(statement(targets, "/stream/*", List.of(STREAM)))));
    }
    return lines;
  }

  /** What the source's keys need for the table's KMS key, for listing triggers and for exports. */
  private List<Object> otherStatements(List<String> sources) throws IOException {
    List<Object> statements = new ArrayList<>();
    List<String> keys =
        tables.stream()
            .map(plan -> plan.source().kmsKey())
            .filter(key -> !key.isEmpty())
            .distinct()
            .toList();
    if (!keys.isEmpty()) {
      statements.add(allow(List.of("kms:Decrypt"), keys));
    }
    if (!request.selection().once() && source.service("lambda").isPresent()) {
      statements.add(allow(List.of("lambda:ListEventSourceMappings"), List.of("*")));
    }
    if (exports()) {
      ExportLocation location = ExportLocation.parse(request.selection().export());
      String bucket = "arn:" + sources.getFirst().split(":", -1)[1] + ":s3:::" + location.bucket();
      statements.add(statement(sources, "", List.of(List.of("ExportTableToPointInTime"))));
      statements.add(statement(sources, "/export/*", List.of(List.of("DescribeExport"))));
      statements.add(allow(List.of("s3:ListBucket"), List.of(bucket)));
      statements.add(
          allow(
              List.of("s3:AbortMultipartUpload", "s3:PutObject", "s3:PutObjectAcl", "s3:GetObject"),
              List.of(bucket + "/" + location.folder() + "*")));
    }
    return statements;
  }

  private static String policy(List<Object> statements) {
    Map<String, Object> policy = new LinkedHashMap<>();
    policy.put("Version", "2012-10-17");
    policy.put("Statement", statements);
    return new JsonTree(policy).json();
  }

  private static Object statement(List<String> arns, String suffix, List<List<String>> operations) {
    return allow(
        operations.stream().flatMap(List::stream).map(name -> "dynamodb:" + name).toList(),
        arns.stream().map(arn -> arn + suffix).toList());
  }

  private static Object allow(List<String> actions, List<String> resources) {
    Map<String, Object> statement = new LinkedHashMap<>();
    statement.put("Effect", "Allow");
    statement.put("Action", actions);
    statement.put("Resource", resources);
    return statement;
  }
}
