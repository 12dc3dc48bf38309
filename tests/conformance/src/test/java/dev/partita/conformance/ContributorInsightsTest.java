package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.cloudwatch.model.CloudWatchException;
import software.amazon.awssdk.services.cloudwatch.model.GetInsightRuleReportResponse;
import software.amazon.awssdk.services.cloudwatch.model.InsightRule;
import software.amazon.awssdk.services.cloudwatch.model.InsightRuleMetricDatapoint;
import software.amazon.awssdk.services.dynamodb.model.ContributorInsightsAction;
import software.amazon.awssdk.services.dynamodb.model.ContributorInsightsMode;
import software.amazon.awssdk.services.dynamodb.model.ContributorInsightsStatus;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;

/** Tests that the keys which are used and throttled most can be found out as on AWS. */
class ContributorInsightsTest {
  private static final int OTHERS = 200;

  @TempDir private static Path directory;
  private static Server server;
  private static CloudWatchClient metrics;

  @BeforeAll
  static void start() {
    server = Server.start(directory, "--capacity", "enforced", "--partition-limit", "10");
    metrics = SdkClients.cloudWatch(server.address());
  }

  @AfterAll
  static void stop() {
    metrics.close();
    server.close();
  }

  private static List<String> rules(String table) {
    return server
        .sdk()
        .describeContributorInsights(r -> r.tableName(table))
        .contributorInsightsRuleList();
  }

  private static GetInsightRuleReportResponse report(String rule) {
    Instant now = Instant.now();
    return metrics.getInsightRuleReport(r ->
        r.ruleName(rule)
            .startTime(now.minus(Duration.ofMinutes(10)))
            .endTime(now.plus(Duration.ofMinutes(10)))
            .period(1200)
            .maxContributorCount(3));
  }

  private static int put(String table, String p) {
    return server
        .raw()
        .post("PutItem", "{'TableName':'%s','Item':{'p':{'S':'%s'}}}".formatted(table, p))
        .status();
  }

  private static void assertDefinitions(String table) {
    assertEquals(
        Stream.of("ConsumedThroughputUnits", "ThrottleCount")
            .map(value ->
                ("{'TableName':'%s','AggregateOn':'Sum',"
                        + "'Contribution':{'Keys':['PartitionKey'],'ValueOf':'%s'}}")
                    .formatted(table, value)
                    .replace('\'', '"'))
            .toList(),
        metrics.describeInsightRules(r -> r.maxResults(9)).insightRules().stream()
            .map(InsightRule::definition)
            .toList());
  }

  private static void assertDatapoints(String rule, double hottest) {
    Instant now = Instant.now();
    GetInsightRuleReportResponse report =
        metrics.getInsightRuleReport(r ->
            r.ruleName(rule)
                .startTime(now.minus(Duration.ofHours(1)))
                .endTime(now.plus(Duration.ofHours(1)))
                .period(60)
                .metrics("Sum", "MaxContributorValue"));
    List<InsightRuleMetricDatapoint> points = report.metricDatapoints();
    assertEquals(
        report.aggregateValue(),
        points.stream().mapToDouble(InsightRuleMetricDatapoint::sum).sum());
    assertTrue(
        points.stream().mapToDouble(InsightRuleMetricDatapoint::maxContributorValue).sum()
            >= hottest);
    assertNull(points.getFirst().maximum());
  }

  @Test
  void theHottestKeyIsNamed() {
    String table = Tables.withPartitionKey(server.sdk());
    assertEquals(
        ContributorInsightsStatus.DISABLED,
        server
            .sdk()
            .describeContributorInsights(r -> r.tableName(table))
            .contributorInsightsStatus());
    server
        .sdk()
        .updateContributorInsights(
            r -> r.tableName(table).contributorInsightsAction(ContributorInsightsAction.ENABLE));
    assertEquals(2, rules(table).size());
    int refused = 0;
    int accepted = 0;
    for (int round = 0; round < OTHERS; round++) {
      put(table, "other" + round);
      boolean isAccepted = put(table, "hot") == 200;
      refused += isAccepted ? 0 : 1;
      accepted += isAccepted ? 1 : 0;
    }
    for (String rule : rules(table)) {
      GetInsightRuleReportResponse report = report(rule);
      assertEquals(List.of("PartitionKey"), report.keyLabels());
      assertEquals(List.of("hot"), report.contributors().getFirst().keys());
      assertEquals(
          rule.contains("-PKC-") ? 3 * accepted : refused,
          report.contributors().getFirst().approximateAggregateValue());
    }
    assertTrue(report(rules(table).getFirst()).approximateUniqueCount() > 10);
    String accessed = rules(table).getFirst();
    assertDefinitions(table);
    assertDatapoints(accessed, 3 * accepted);

    server
        .sdk()
        .updateContributorInsights(r ->
            r.tableName(table)
                .contributorInsightsAction(ContributorInsightsAction.ENABLE)
                .contributorInsightsMode(ContributorInsightsMode.THROTTLED_KEYS));
    assertEquals(1, rules(table).size());
    AwsErrorDetails deleted =
        assertThrows(CloudWatchException.class, () -> report(accessed)).awsErrorDetails();
    assertEquals("InvalidParameterValue", deleted.errorCode());
    assertEquals("RULE_NAME: " + accessed, deleted.errorMessage());
    server
        .sdk()
        .updateContributorInsights(
            r -> r.tableName(table).contributorInsightsAction(ContributorInsightsAction.DISABLE));
    assertEquals(
        List.of(),
        server
            .sdk()
            .listContributorInsights(r -> r.tableName(table))
            .contributorInsightsSummaries());
  }

  @Test
  void anUnknownIndexIsRefused() {
    String table = Tables.withPartitionKey(server.sdk());
    ResourceNotFoundException unknown =
        assertThrows(
            ResourceNotFoundException.class,
            () ->
                server
                    .sdk()
                    .describeContributorInsights(r -> r.tableName(table).indexName("none")));
    assertEquals(
        "Requested resource not found: Index: none not found for table: " + table,
        unknown.awsErrorDetails().errorMessage());
  }
}
