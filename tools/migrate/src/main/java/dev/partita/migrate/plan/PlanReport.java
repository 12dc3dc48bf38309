package dev.partita.migrate.plan;

import dev.partita.client.JsonTree;
import dev.partita.migrate.remote.AwsHosts;
import dev.partita.migrate.remote.Remote;
import dev.partita.migrate.remote.TableShape;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes a migration before it begins. */
public record PlanReport(Request request, List<TablePlan> tables, Remote target) {
  private static final List<String> READS =
      List.of("DescribeTable", "DescribeTimeToLive", "Scan", "BatchGetItem");
  private static final List<String> WRITES = List.of("BatchWriteItem", "PutItem", "DeleteItem");
  private static final List<String> STREAM =
      List.of("DescribeStream", "GetShardIterator", "GetRecords");
  private static final List<String> SETTINGS =
      List.of(
          "ListTagsOfResource",
          "DescribeContinuousBackups",
          "GetResourcePolicy",
          "DescribeKinesisStreamingDestination",
          "DescribeContributorInsights");
  private static final List<String> SETUP =
      List.of(
          "CreateTable",
          "TagResource",
          "UpdateTable",
          "UpdateTimeToLive",
          "UpdateContinuousBackups");

  /** Each table's size, duration and cost, and what is not carried over. */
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
      lines.add(
          "  duration: at least %s, at %s read units per second"
              .formatted(
                  Figures.duration(estimate.reading()),
                  BigDecimal.valueOf(estimate.readBudget()).stripTrailingZeros().toPlainString()));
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
      plan.notCarried().forEach(setting -> lines.add("  not carried over: " + setting));
    }
    lines.add("Never carried over: backups, auto scaling, alarms, triggers and IAM identities.");
    return lines;
  }

  private String cost(Estimate estimate) {
    String cost =
        "%s for %s read units and the transfer"
            .formatted(
                Figures.dollars(estimate.scanDollars()), Figures.count(estimate.readUnits()));
    if (!request.selection().once()) {
      cost +=
          ", again for each verify and finish; at least %s a day for the stream"
              .formatted(Figures.dollars(estimate.streamDollarsPerDay()));
    }
    return AwsHosts.isAws(target.endpoint().address())
        ? cost + "; up to " + Figures.dollars(estimate.writeDollars()) + " for the writes"
        : cost;
  }

  /** The least IAM policies, each on one line. */
  public List<String> policies() {
    List<String> sources = tables.stream().map(plan -> plan.source().arn()).toList();
    List<String> targets =
        tables.stream().map(plan -> "arn:*:dynamodb:*:*:table/" + plan.target()).toList();
    List<String> streamless =
        tables.stream()
            .map(TablePlan::source)
            .filter(table -> table.streamArn().isEmpty())
            .map(TableShape::arn)
            .toList();
    List<Object> source =
        new ArrayList<>(List.of(statement(sources, "", List.of(READS, SETTINGS))));
    if (!request.selection().once()) {
      source.add(statement(sources, "/stream/*", List.of(STREAM)));
      if (!streamless.isEmpty()) {
        source.add(statement(streamless, "", List.of(List.of("UpdateTable"))));
      }
    }
    List<String> lines = new ArrayList<>();
    lines.add("Policy for the source: " + policy(source));
    lines.add(
        "Policy for the target: "
            + policy(List.of(statement(targets, "", List.of(READS, WRITES, SETUP)))));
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

  private static String policy(List<Object> statements) {
    Map<String, Object> policy = new LinkedHashMap<>();
    policy.put("Version", "2012-10-17");
    policy.put("Statement", statements);
    return new JsonTree(policy).json();
  }

  private static Object statement(List<String> arns, String suffix, List<List<String>> operations) {
    Map<String, Object> statement = new LinkedHashMap<>();
    statement.put("Effect", "Allow");
    statement.put(
        "Action",
        operations.stream().flatMap(List::stream).map(name -> "dynamodb:" + name).toList());
    statement.put("Resource", arns.stream().map(arn -> arn + suffix).toList());
    return statement;
  }
}
