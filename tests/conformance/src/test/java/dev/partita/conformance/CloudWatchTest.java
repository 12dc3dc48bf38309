package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.cloudwatch.model.CloudWatchException;
import software.amazon.awssdk.services.cloudwatch.model.ComparisonOperator;
import software.amazon.awssdk.services.cloudwatch.model.Datapoint;
import software.amazon.awssdk.services.cloudwatch.model.Dimension;
import software.amazon.awssdk.services.cloudwatch.model.DimensionFilter;
import software.amazon.awssdk.services.cloudwatch.model.MetricAlarm;
import software.amazon.awssdk.services.cloudwatch.model.MetricDataQuery;
import software.amazon.awssdk.services.cloudwatch.model.MetricDataResult;
import software.amazon.awssdk.services.cloudwatch.model.PutMetricAlarmRequest;
import software.amazon.awssdk.services.cloudwatch.model.StateValue;
import software.amazon.awssdk.services.cloudwatch.model.Statistic;
import software.amazon.awssdk.services.cloudwatch.model.Tag;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.Shard;
import software.amazon.awssdk.services.dynamodb.model.ShardIteratorType;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/** Tests that metrics and alarms can be used as those of Amazon CloudWatch. */
class CloudWatchTest {
  private static final String NAMESPACE = "AWS/DynamoDB";
  private static final String WRITES = "ConsumedWriteCapacityUnits";

  @TempDir private static Path directory;
  private static Server server;
  private static CloudWatchClient client;

  @BeforeAll
  static void start() {
    server = Server.start(directory, "--test-controls");
    client = SdkClients.cloudWatch(server.address());
  }

  @AfterAll
  static void stop() {
    client.close();
    server.close();
  }

  @BeforeEach
  void startMinute() {
    new Admin(server).startMinute();
  }

  @AfterEach
  void reset() {
    new Admin(server).reset();
  }

  private static void passMinute() {
    new Admin(server).control("shift-clock", "'By':'1m'");
  }

  private static void put(String table, int items) {
    for (int number = 0; number < items; number++) {
      Map<String, AttributeValue> item =
          Map.of("p", AttributeValue.fromS("item" + number), "x", AttributeValue.fromN("1"));
      server.sdk().putItem(r -> r.tableName(table).item(item));
    }
  }

  private static Dimension ofTable(String table) {
    return dimension("TableName", table);
  }

  /** The sums of an hour, of which the first half has passed. */
  private static List<Datapoint> sums(String metric, int period, Dimension... dimensions) {
    Instant now = Instant.now();
    return client
        .getMetricStatistics(r ->
            r.namespace(NAMESPACE)
                .metricName(metric)
                .dimensions(dimensions)
                .startTime(now.minus(Duration.ofMinutes(30)))
                .endTime(now.plus(Duration.ofMinutes(30)))
                .period(period)
                .statistics(Statistic.SUM, Statistic.SAMPLE_COUNT))
        .datapoints();
  }

  private static double total(String metric, Dimension... dimensions) {
    return sums(metric, 60, dimensions).stream().mapToDouble(Datapoint::sum).sum();
  }

  /**
   * Waits until the writes of a minute that has ended are known, in a cluster those of all nodes.
   */
  private static void awaitWrites(String table, int units) {
    passMinute();
    Patience.await(
        () -> units + " units, are " + total(WRITES, ofTable(table)),
        () -> total(WRITES, ofTable(table)) == units);
  }

  @Test
  void whatATableDidIsKeptByMinutes() {
    String table = Tables.withPartitionKey(server.sdk());
    put(table, 5);
    awaitWrites(table, 5);
    put(table, 7);
    awaitWrites(table, 12);
    assertEquals(
        2, sums(WRITES, 60, ofTable(table)).stream().filter(point -> point.sum() > 0).count());
    assertEquals(
        12, sums(WRITES, 3600, ofTable(table)).stream().mapToDouble(Datapoint::sampleCount).sum());
    Dimension putItem = dimension("Operation", "PutItem");
    assertTrue(total("SuccessfulRequestLatency", ofTable(table), putItem) > 0);
    assertEquals(List.of(), sums("NumberOfMessagesSent", 60, ofTable(table)));
    DimensionFilter filter = DimensionFilter.builder().name("TableName").value(table).build();
    assertTrue(
        client.listMetrics(r -> r.namespace(NAMESPACE).dimensions(filter)).metrics().stream()
            .anyMatch(metric ->
                metric.metricName().equals("SuccessfulRequestLatency")
                    && metric.dimensions().contains(putItem)));
  }

  @Test
  void statementsStreamsAndQuotasHaveMetrics() {
    String table = Tables.name();
    RawClient.Answer created =
        server
            .raw()
            .post(
                "CreateTable",
                ("{'TableName':'%s','KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],"
                        + "'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],"
                        + "'ProvisionedThroughput':"
                        + "{'ReadCapacityUnits':400,'WriteCapacityUnits':800},"
                        + "'StreamSpecification':"
                        + "{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}}")
                    .formatted(table));
    assertEquals(200, created.status(), created.text());
    Tables.awaitActive(server.sdk(), table);
    put(table, 3);
    server.sdk().executeStatement(r -> r.statement("SELECT * FROM \"" + table + "\""));
    TableDescription description = server.sdk().describeTable(r -> r.tableName(table)).table();
    int records = readStream(description.latestStreamArn());
    assertEquals(3, records);
    awaitWrites(table, 3);
    assertEquals(
        3, total("ReturnedItemCount", ofTable(table), dimension("Operation", "ExecuteStatement")));
    Dimension label = dimension("StreamLabel", description.latestStreamLabel());
    Dimension read = dimension("Operation", "GetRecords");
    assertEquals(3, total("ReturnedRecordsCount", ofTable(table), label, read));
    assertTrue(total("ReturnedBytes", ofTable(table), label, read) > 0);
    assertTrue(total("AccountMaxReads") > 0);
    assertEquals(1, most("AccountProvisionedWriteCapacityUtilization"));
    assertEquals(2, most("MaxProvisionedTableWriteCapacityUtilization"));
  }

  /** The number of records in a new stream of one shard. */
  private static int readStream(String arn) {
    try (DynamoDbStreamsClient streams = SdkClients.streams(server.address())) {
      int records = 0;
      for (Shard shard :
          streams.describeStream(r -> r.streamArn(arn)).streamDescription().shards()) {
        String iterator =
            streams
                .getShardIterator(r ->
                    r.streamArn(arn)
                        .shardId(shard.shardId())
                        .shardIteratorType(ShardIteratorType.TRIM_HORIZON))
                .shardIterator();
        records += streams.getRecords(r -> r.shardIterator(iterator)).records().size();
      }
      return records;
    }
  }

  private static Dimension dimension(String name, String value) {
    return Dimension.builder().name(name).value(value).build();
  }

  /** The present value of a setting of the account. */
  private static double most(String metric) {
    Instant now = Instant.now();
    return client
        .getMetricStatistics(r ->
            r.namespace(NAMESPACE)
                .metricName(metric)
                .startTime(now.minus(Duration.ofMinutes(1)))
                .endTime(now.plus(Duration.ofMinutes(30))) // The server's clock is ahead.
                .period(60)
                .statistics(Statistic.MAXIMUM))
        .datapoints()
        .stream()
        .mapToDouble(Datapoint::maximum)
        .max()
        .orElseThrow();
  }

  /** Filling an index uses units that are not the table's, and time to live uses none. */
  @Test
  void whatTheServerDoesByItselfCostsTheTableNothing() {
    String table = Tables.withPartitionKey(server.sdk());
    put(table, 10);
    RawClient.Answer added =
        server
            .raw()
            .post(
                "UpdateTable",
                ("{'TableName':'%s',"
                        + "'AttributeDefinitions':[{'AttributeName':'x','AttributeType':'N'}],"
                        + "'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'byX',"
                        + "'KeySchema':[{'AttributeName':'x','KeyType':'HASH'}],"
                        + "'Projection':{'ProjectionType':'ALL'}}}]}")
                    .formatted(table));
    assertEquals(200, added.status(), added.text());
    Dimension index = dimension("GlobalSecondaryIndexName", "byX");
    passMinute();
    Patience.await(
        () -> "10 units, are " + total("OnlineIndexConsumedWriteCapacity", ofTable(table), index),
        () -> total("OnlineIndexConsumedWriteCapacity", ofTable(table), index) == 10);
    assertEquals(0, total(WRITES, ofTable(table), index));
    assertEquals(0, total("ConsumedReadCapacityUnits", ofTable(table)));

    server
        .sdk()
        .updateTimeToLive(r ->
            r.tableName(table)
                .timeToLiveSpecification(ttl -> ttl.attributeName("ends").enabled(true)));
    server
        .raw()
        .post(
            "PutItem",
            "{'TableName':'%s','Item':{'p':{'S':'old'},'ends':{'N':'%d'}}}"
                .formatted(table, Instant.now().minus(Duration.ofHours(1)).getEpochSecond()));
    passMinute();
    Patience.await(
        "a deleted item", () -> total("TimeToLiveDeletedItemCount", ofTable(table)) == 1);
    assertEquals(11, total(WRITES, ofTable(table)));
  }

  private static int post(String operation, String table, String members) {
    return server.raw().post(operation, "{'TableName':'%s',%s}".formatted(table, members)).status();
  }

  @Test
  void eachKindOfEventHasItsMetric() {
    String table = Tables.withPartitionKey(server.sdk());
    put(table, 2);
    String item = "'Item':{'p':{'S':'item0'}}";
    assertEquals(
        400, post("PutItem", table, item + ",'ConditionExpression':'attribute_not_exists(p)'"));
    assertEquals(400, post("GetItem", table, "'Key':{'p':{'N':'1'}}"));
    assertEquals(200, post("Scan", table, "'ReturnConsumedCapacity':'NONE'"));
    String most = "'OnDemandThroughput':{'MaxWriteRequestUnits':1}";
    assertEquals(200, post("UpdateTable", table, most));
    Tables.awaitActive(server.sdk(), table);
    new Admin(server).control("capacity", "'TableName':'" + table + "','Limits':'enforced'");
    String large = "'Item':{'p':{'S':'large'},'x':{'S':'" + "x".repeat(9_000) + "'}}";
    assertEquals(200, post("PutItem", table, large));
    assertEquals(400, post("PutItem", table, item));
    passMinute();
    Map<String, Double> expected =
        Map.of(
            "ConditionalCheckFailedRequests", 1.0,
            "WriteThrottleEvents", 1.0,
            "WriteMaxOnDemandThroughputThrottleEvents", 1.0);
    expected.forEach(
        (metric, count) -> Patience.await(metric, () -> total(metric, ofTable(table)) == count));
    assertEquals(1, total("ThrottledRequests", ofTable(table), dimension("Operation", "PutItem")));
    assertEquals(2, total("ReturnedItemCount", ofTable(table), dimension("Operation", "Scan")));
    assertTrue(total("UserErrors") >= 1);
  }

  private static MetricDataQuery sum(
      String id, String namespace, String name, Dimension... dimensions) {
    return MetricDataQuery.builder()
        .id(id)
        .metricStat(stat ->
            stat.stat("Sum")
                .period(60)
                .metric(
                    metric -> metric.namespace(namespace).metricName(name).dimensions(dimensions)))
        .build();
  }

  @Test
  void manyMetricsComeAtOnce() {
    String table = Tables.withPartitionKey(server.sdk());
    put(table, 3);
    awaitWrites(table, 3);
    Instant now = Instant.now();
    List<MetricDataResult> results =
        client
            .getMetricData(r ->
                r.startTime(now.minus(Duration.ofMinutes(30)))
                    .endTime(now.plus(Duration.ofMinutes(30)))
                    .metricDataQueries(
                        sum("writes", NAMESPACE, WRITES, ofTable(table)),
                        expression("each", "writes * 2"),
                        expression("found", search(table)),
                        sum("other", "AWS/Lambda", "Errors")))
            .metricDataResults();
    assertEquals("writes", results.getFirst().id());
    assertEquals(6, results.get(1).values().stream().mapToDouble(Double::doubleValue).sum());
    assertEquals(results.getFirst().values(), results.get(2).values());
    assertEquals(WRITES, results.get(2).label());
    assertEquals(3, results.getFirst().values().stream().mapToDouble(Double::doubleValue).sum());
    assertEquals(List.of(), results.getLast().values());
  }

  private static MetricDataQuery expression(String id, String text) {
    return MetricDataQuery.builder().id(id).expression(text).build();
  }

  /** As Grafana searches for the metrics of a table. */
  private static String search(String table) {
    return ("REMOVE_EMPTY(SEARCH('{\"AWS/DynamoDB\",\"TableName\"} MetricName=\"%s\""
            + " \"TableName\"=\"%s\"', 'Sum', 60))")
        .formatted(WRITES, table);
  }

  private static MetricAlarm alarm(String name) {
    return client.describeAlarms(r -> r.alarmNames(name)).metricAlarms().getFirst();
  }

  @Test
  void anAlarmFollowsItsMetric() {
    String table = Tables.withPartitionKey(server.sdk());
    client.putMetricAlarm(r ->
        r.alarmName(table)
            .namespace(NAMESPACE)
            .metricName(WRITES)
            .dimensions(ofTable(table))
            .statistic(Statistic.SUM)
            .period(60)
            .evaluationPeriods(3)
            .datapointsToAlarm(1)
            .threshold(4.0)
            .comparisonOperator(ComparisonOperator.GREATER_THAN_THRESHOLD));
    assertEquals(StateValue.INSUFFICIENT_DATA, alarm(table).stateValue());
    put(table, 5);
    passMinute();
    Patience.await("an alarm", () -> alarm(table).stateValue() == StateValue.ALARM);
    assertTrue(alarm(table).stateReason().contains("[5.0 ("), () -> alarm(table).stateReason());
    new Admin(server).control("shift-clock", "'By':'4m'");
    Patience.await("calm", () -> alarm(table).stateValue() == StateValue.OK);
    String arn = alarm(table).alarmArn();
    Tag tag = Tag.builder().key("team").value("shop").build();
    client.tagResource(r -> r.resourceARN(arn).tags(tag));
    assertEquals(List.of(tag), client.listTagsForResource(r -> r.resourceARN(arn)).tags());
    client.untagResource(r -> r.resourceARN(arn).tagKeys("team"));
    assertEquals(List.of(), client.listTagsForResource(r -> r.resourceARN(arn)).tags());
    client.deleteAlarms(r -> r.alarmNames(table));
    assertEquals(List.of(), client.describeAlarms(r -> r.alarmNames(table)).metricAlarms());
    assertThrows(
        CloudWatchException.class, () -> client.listTagsForResource(r -> r.resourceARN(arn)));
  }

  @Test
  void anAlarmWatchesAnExpression() {
    String table = Tables.withPartitionKey(server.sdk());
    PutMetricAlarmRequest.Builder request =
        PutMetricAlarmRequest.builder()
            .alarmName(table)
            .evaluationPeriods(1)
            .threshold(7.0)
            .comparisonOperator(ComparisonOperator.GREATER_THAN_THRESHOLD);
    MetricDataQuery writes =
        sum("writes", NAMESPACE, WRITES, ofTable(table)).toBuilder().returnData(false).build();
    CloudWatchException refused =
        assertThrows(
            CloudWatchException.class,
            () ->
                client.putMetricAlarm(
                    request.metrics(writes, expression("e1", "reads / writes")).build()));
    assertEquals("ValidationError", refused.awsErrorDetails().errorCode());
    assertEquals(
        "Error in expression 'e1': ID 'reads' not found", refused.awsErrorDetails().errorMessage());
    client.putMetricAlarm(request.metrics(writes, expression("e1", "writes * 2")).build());
    put(table, 4);
    passMinute();
    Patience.await("an alarm", () -> alarm(table).stateValue() == StateValue.ALARM);
    assertEquals("writes * 2", alarm(table).metrics().getLast().expression());
    client.deleteAlarms(r -> r.alarmNames(table));
  }

  @Test
  void whatIsWrongIsRefused() {
    CloudWatchException refused =
        assertThrows(CloudWatchException.class, () -> sums(WRITES, 61, ofTable("t")));
    assertEquals("InvalidParameterValue", refused.awsErrorDetails().errorCode());
    Instant now = Instant.now();
    refused =
        assertThrows(
            CloudWatchException.class,
            () ->
                client.getMetricStatistics(r ->
                    r.namespace(NAMESPACE)
                        .metricName(WRITES)
                        .startTime(now.minus(Duration.ofDays(2)))
                        .endTime(now)
                        .period(60)
                        .statistics(Statistic.SUM)));
    assertEquals("InvalidParameterCombination", refused.awsErrorDetails().errorCode());
  }

  /** Older SDKs and tools send forms and read XML. */
  @Test
  void theQueryProtocolWorksToo() throws Exception {
    String table = Tables.withPartitionKey(server.sdk());
    put(table, 4);
    awaitWrites(table, 4);
    String answer =
        query(
            "Action",
            "GetMetricStatistics",
            "Version",
            "2010-08-01",
            "Namespace",
            NAMESPACE,
            "MetricName",
            WRITES,
            "Dimensions.member.1.Name",
            "TableName",
            "Dimensions.member.1.Value",
            table,
            "StartTime",
            Instant.now().minus(Duration.ofHours(1)).toString(),
            "EndTime",
            Instant.now().plus(Duration.ofHours(1)).toString(),
            "Period",
            "3600",
            "Statistics.member.1",
            "Sum");
    assertTrue(answer.contains("<GetMetricStatisticsResult><Label>" + WRITES), answer);
    assertTrue(answer.contains("<Sum>4.0</Sum>"), answer);
    assertTrue(
        query("Action", "ListDashboards", "Version", "2010-08-01")
            .contains("<Type>Sender</Type><Code>InvalidAction</Code>"));
    assertTrue(
        query("Action", "GetCallerIdentity", "Version", "2011-06-15")
            .contains("<Account>000000000000</Account>"));
  }

  private static String query(String... namesAndValues) throws Exception {
    StringBuilder form = new StringBuilder();
    for (int place = 0; place < namesAndValues.length; place += 2) {
      form.append(form.isEmpty() ? "" : "&")
          .append(namesAndValues[place])
          .append('=')
          .append(URLEncoder.encode(namesAndValues[place + 1], StandardCharsets.UTF_8));
    }
    URI address = server.address();
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(
              HttpRequest.newBuilder(address.resolve("/"))
                  .header("Content-Type", "application/x-www-form-urlencoded; charset=utf-8")
                  .POST(HttpRequest.BodyPublishers.ofString(form.toString()))
                  .build(),
              HttpResponse.BodyHandlers.ofString())
          .body();
    }
  }
}
