package dev.partita.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.cloudwatch.model.AlarmHistoryItem;
import software.amazon.awssdk.services.cloudwatch.model.AlarmType;
import software.amazon.awssdk.services.cloudwatch.model.CloudWatchException;
import software.amazon.awssdk.services.cloudwatch.model.ComparisonOperator;
import software.amazon.awssdk.services.cloudwatch.model.Datapoint;
import software.amazon.awssdk.services.cloudwatch.model.DescribeAlarmHistoryRequest;
import software.amazon.awssdk.services.cloudwatch.model.DescribeAlarmsForMetricRequest;
import software.amazon.awssdk.services.cloudwatch.model.DescribeAlarmsRequest;
import software.amazon.awssdk.services.cloudwatch.model.Dimension;
import software.amazon.awssdk.services.cloudwatch.model.GetMetricStatisticsRequest;
import software.amazon.awssdk.services.cloudwatch.model.HistoryItemType;
import software.amazon.awssdk.services.cloudwatch.model.MetricAlarm;
import software.amazon.awssdk.services.cloudwatch.model.MetricDataQuery;
import software.amazon.awssdk.services.cloudwatch.model.PutMetricAlarmRequest;
import software.amazon.awssdk.services.cloudwatch.model.ScanBy;
import software.amazon.awssdk.services.cloudwatch.model.StandardUnit;
import software.amazon.awssdk.services.cloudwatch.model.StateValue;
import software.amazon.awssdk.services.cloudwatch.model.Statistic;
import software.amazon.awssdk.services.cloudwatch.model.Tag;

/** Tests the history and filters of alarms, and latency percentiles. */
class AlarmsTest {
  private static final String TOPIC = "arn:aws:sns:us-east-1:000000000000:pager";
  private static final String LATENCY = "SuccessfulRequestLatency";

  @TempDir private static Path directory;
  private static Server server;
  private static CloudWatchClient client;

  private final String name = Tables.name();

  @BeforeAll
  static void start() {
    server =
        Server.of(ServerProcess.startPooled(directory, "--test-controls", "--durability", "async"));
    client = SdkClients.cloudWatch(server.address());
  }

  @AfterAll
  static void stop() {
    client.close();
    server.close();
  }

  /** An alarm that only SetAlarmState changes. */
  static PutMetricAlarmRequest.Builder manual(String name) {
    return PutMetricAlarmRequest.builder()
        .alarmName(name)
        .namespace("Custom")
        .metricName("Errors")
        .statistic(Statistic.SUM)
        .period(60)
        .evaluationPeriods(1)
        .threshold(1.0)
        .treatMissingData("ignore")
        .comparisonOperator(ComparisonOperator.GREATER_THAN_THRESHOLD);
  }

  private void set(StateValue state) {
    client.setAlarmState(r -> r.alarmName(name).stateValue(state).stateReason("test"));
  }

  private MetricAlarm alarm() {
    return client.describeAlarms(r -> r.alarmNames(name)).metricAlarms().getFirst();
  }

  private List<AlarmHistoryItem> history(Consumer<DescribeAlarmHistoryRequest.Builder> filter) {
    return client
        .describeAlarmHistoryPaginator(r -> r.alarmName(name).applyMutation(filter))
        .alarmHistoryItems()
        .stream()
        .toList();
  }

  private static String errorCode(Executable request) {
    return assertThrows(CloudWatchException.class, request).awsErrorDetails().errorCode();
  }

  @Test
  void theHistoryOutlivesItsAlarm() {
    client.putMetricAlarm(manual(name).alarmActions(TOPIC).build());
    set(StateValue.OK);
    set(StateValue.OK);
    Instant transitioned = alarm().stateTransitionedTimestamp();
    client.putMetricAlarm(manual(name).alarmActions(TOPIC).threshold(2.0).build());
    assertEquals(transitioned, alarm().stateTransitionedTimestamp());
    set(StateValue.ALARM);
    client.deleteAlarms(r -> r.alarmNames(name, "never-existed"));

    List<AlarmHistoryItem> items = history(r -> r.scanBy(ScanBy.TIMESTAMP_ASCENDING).maxRecords(4));
    assertEquals(
        List.of(
            "Alarm \"" + name + "\" created",
            "Alarm updated from INSUFFICIENT_DATA to OK",
            "Alarm \"" + name + "\" updated",
            "Alarm updated from OK to ALARM",
            "Failed to execute action " + TOPIC,
            "Alarm \"" + name + "\" deleted"),
        items.stream().map(AlarmHistoryItem::historySummary).toList());
    assertEquals(items.reversed(), history(r -> r.maxRecords(2)));
    assertTrue(items.get(2).historyData().contains("\"threshold\":1.0"));
    assertTrue(items.get(3).historyData().contains("\"oldState\":{\"stateValue\":\"OK\""));
    assertTrue(items.get(4).historyData().contains("neither alarm-webhook nor alarm-command"));
    assertEquals(items.subList(4, 5), history(r -> r.historyItemType(HistoryItemType.ACTION)));
    assertEquals(List.of(), history(r -> r.startDate(items.getLast().timestamp().plusSeconds(1))));
    assertEquals(List.of(), history(r -> r.endDate(items.getFirst().timestamp().minusSeconds(1))));
    assertEquals(List.of(), history(r -> r.alarmTypes(AlarmType.COMPOSITE_ALARM)));
    assertEquals(List.of(), history(r -> r.alarmName("never-existed")));
    assertEquals("InvalidNextToken", errorCode(() -> history(r -> r.nextToken("nonsense"))));
  }

  @org.junit.jupiter.api.Tag("slow")
  @Test
  void theHistoryKeepsItsNewestItems() {
    List<String> actions = Collections.nCopies(5, TOPIC);
    client.putMetricAlarm(manual(name).alarmActions(actions).okActions(actions).build());
    // Each transition adds six items.
    for (int round = 0; round < 860; round++) {
      set(StateValue.ALARM);
      set(StateValue.OK);
    }
    int kept = history(r -> r.alarmName(null)).size();
    assertTrue(kept >= 10_000 && kept <= 10_100, "kept " + kept);
    assertEquals(List.of(), history(r -> r.historyItemType(HistoryItemType.CONFIGURATION_UPDATE)));
  }

  @Test
  void reasonDataMustBeJson() {
    client.putMetricAlarm(manual(name).build());
    Consumer<String> setData =
        data ->
            client.setAlarmState(r ->
                r.alarmName(name).stateValue(StateValue.OK).stateReason("x").stateReasonData(data));
    setData.accept("{\"probe\":1}");
    assertEquals("InvalidFormat", errorCode(() -> setData.accept("{this is not json")));
    assertEquals("InvalidFormat", errorCode(() -> setData.accept("{} {}")));
    assertEquals("{\"probe\":1}", alarm().stateReasonData());
  }

  private static List<String> names(Consumer<DescribeAlarmsRequest.Builder> filter) {
    return client.describeAlarmsPaginator(filter).metricAlarms().stream()
        .map(MetricAlarm::alarmName)
        .toList();
  }

  private int countForMetric(Consumer<DescribeAlarmsForMetricRequest.Builder> filter) {
    return client
        .describeAlarmsForMetric(r -> r.namespace("Custom").metricName(name).applyMutation(filter))
        .metricAlarms()
        .size();
  }

  @Test
  void everyFilterIsApplied() {
    String emoji = name + Character.toString(0x1F525);
    String wide = name + Character.toString(0xFF21);
    client.putMetricAlarm(manual(emoji).metricName(name).okActions(TOPIC + name).build());
    client.putMetricAlarm(
        manual(wide).metricName(name).period(300).statistic(Statistic.MAXIMUM).build());
    assertEquals(List.of(wide, emoji), names(r -> r.alarmNamePrefix(name).maxRecords(1)));
    assertEquals(List.of(emoji), names(r -> r.actionPrefix(TOPIC + name)));
    assertEquals(List.of(), names(r -> r.alarmTypes(AlarmType.COMPOSITE_ALARM)));
    assertEquals(List.of(), names(r -> r.parentsOfAlarmName(wide)));
    assertEquals(
        "ValidationError", errorCode(() -> names(r -> r.alarmNames(wide).alarmNamePrefix(name))));
    assertEquals(2, countForMetric(_ -> {}));
    assertEquals(1, countForMetric(r -> r.period(300)));
    assertEquals(1, countForMetric(r -> r.statistic(Statistic.SUM)));
    assertEquals(0, countForMetric(r -> r.unit(StandardUnit.BYTES)));
    assertEquals(0, countForMetric(r -> r.dimensions(dimension("Host", "a"))));
  }

  @Test
  void namesAndTagsHaveLimits() {
    assertEquals(
        "ValidationError",
        errorCode(() -> client.putMetricAlarm(manual("a\u001b[31m\nb").build())));
    List<Tag> tags =
        IntStream.range(0, 51).mapToObj(n -> Tag.builder().key("k" + n).value("").build()).toList();
    assertEquals(
        "ValidationError", errorCode(() -> client.putMetricAlarm(manual(name).tags(tags).build())));
    client.putMetricAlarm(manual(name).tags(tags.subList(0, 50)).build());
    assertEquals(
        "InvalidParameterValue",
        errorCode(() -> client.tagResource(r -> r.resourceARN(alarm().alarmArn()).tags(tags))));
  }

  private static Dimension dimension(String name, String value) {
    return Dimension.builder().name(name).value(value).build();
  }

  @Test
  void latencyHasPercentiles() {
    new Admin(server).startMinute();
    String table = Tables.withPartitionKey(server.sdk());
    List<Dimension> gets =
        List.of(dimension("TableName", table), dimension("Operation", "GetItem"));
    client.putMetricAlarm(
        manual(name)
            .namespace("AWS/DynamoDB")
            .metricName(LATENCY)
            .dimensions(gets)
            .statistic((Statistic) null)
            .extendedStatistic("p99")
            .period(600)
            .threshold(0.0)
            .build());
    for (int request = 0; request < 50; request++) {
      server.raw().post("GetItem", "{'TableName':'%s','Key':{'p':{'S':'a'}}}".formatted(table));
    }
    new Admin(server).control("shift-clock", "'By':'2m'");
    Patience.await("an alarm", () -> alarm().stateValue() == StateValue.ALARM);

    Instant start = Instant.now().minus(Duration.ofMinutes(30));
    Instant end = start.plus(Duration.ofHours(1));
    GetMetricStatisticsRequest.Builder request =
        GetMetricStatisticsRequest.builder()
            .namespace("AWS/DynamoDB")
            .metricName(LATENCY)
            .dimensions(gets)
            .startTime(start)
            .endTime(end)
            .period(3_600)
            .statistics(Statistic.MAXIMUM)
            .extendedStatistics("p0", "p50", "p100", "tc100");
    Datapoint point = client.getMetricStatistics(request.build()).datapoints().getFirst();
    Map<String, Double> values = point.extendedStatistics();
    assertEquals(50, values.get("tc100"));
    assertEquals(point.maximum(), values.get("p100"), 0.001);
    assertTrue(values.get("p0") <= values.get("p50") && values.get("p50") < values.get("p100"));

    MetricDataQuery median =
        MetricDataQuery.builder()
            .id("m")
            .metricStat(stat ->
                stat.stat("p50")
                    .period(3_600)
                    .metric(m -> m.namespace("AWS/DynamoDB").metricName(LATENCY).dimensions(gets)))
            .build();
    List<Double> medians =
        client
            .getMetricData(r -> r.startTime(start).endTime(end).metricDataQueries(median))
            .metricDataResults()
            .getFirst()
            .values();
    assertEquals(values.get("p50"), medians.getFirst(), 0.001);

    String xml = countInXml(table, start, end);
    assertTrue(xml.contains("<ExtendedStatistics><entry>"), xml);
    assertTrue(xml.contains("<key>tc100</key>") && xml.contains("<value>50.0</value>"), xml);
    assertEquals(
        List.of(),
        client.getMetricStatistics(request.unit(StandardUnit.SECONDS).build()).datapoints());
    request.unit((StandardUnit) null).metricName("ReturnedItemCount");
    assertEquals(
        "InvalidParameterCombination",
        errorCode(() -> client.getMetricStatistics(request.build())));
  }

  private static String countInXml(String table, Instant start, Instant end) {
    String form =
        String.join(
            "&",
            "Action=GetMetricStatistics&Version=2010-08-01&Namespace=AWS/DynamoDB",
            "MetricName=" + LATENCY,
            "Dimensions.member.1.Name=TableName&Dimensions.member.1.Value=" + table,
            "Dimensions.member.2.Name=Operation&Dimensions.member.2.Value=GetItem",
            "StartTime=" + start + "&EndTime=" + end,
            "Period=3600&ExtendedStatistics.member.1=tc100");
    return server
        .raw()
        .send(
            HttpRequest.newBuilder(server.address().resolve("/"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form, UTF_8))
                .build())
        .text();
  }
}
