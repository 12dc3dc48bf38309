package dev.partita.conformance.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.RawClient;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.dax.ClusterDaxClient;
import software.amazon.dax.Configuration;

/** Scenarios for the screens that show load, metrics and alarms. */
final class MonitoringScreens {
  private final Page page;
  private final RawClient client;
  private final String table;

  /** Creates a table with the key id. */
  MonitoringScreens(Page page, RawClient client, String table) {
    this.page = page;
    this.client = client;
    this.table = table;
    page.call(
        "CreateTable",
        """
        {'TableName':'%s','BillingMode':'PAY_PER_REQUEST',
         'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],
         'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}]}
        """
            .formatted(table));
  }

  private void put(String id) {
    client.post("PutItem", "{'TableName':'%s','Item':{'id':{'S':'%s'}}}".formatted(table, id));
  }

  private void control(String name, String members) {
    RawClient.Answer answer =
        client.postToAdmin("test-controls/" + name, "{'TableName':'" + table + "'" + members + "}");
    assertEquals(200, answer.status(), answer::text);
  }

  /** The number of the heat map's pixels that have this color. */
  private int pixels(int red, int green, int blue) {
    return page.evaluate(
            """
            ((c) => new Uint32Array(c.getContext('2d').getImageData(0, 0, c.width, c.height)
              .data.buffer).filter((pixel) => pixel === %d).length)(
              document.querySelector('canvas'))
            """
                .formatted(0xFF000000L | ((long) blue << 16) | ((long) green << 8) | red))
        .asInt();
  }

  /** {@code -Dpartita.console.heat=N} waits for N samples before and after the split. */
  void showHotKey() {
    int samples = Integer.getInteger("partita.console.heat", 1);
    AtomicInteger writes = new AtomicInteger();
    try (ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor()) {
      control("capacity", ",'Limits':'enforced'");
      Runnable write =
          () -> {
            int count = writes.incrementAndGet();
            put(count % 4 == 0 ? "user-" + count : "launch-day");
          };
      var _ = load.scheduleAtFixedRate(write, 0, 20, TimeUnit.MILLISECONDS);
      page.go("/tables/" + table + "/heat").see("id=launch-day").see("write sharding");
      awaitSamples(samples);
      Patience.await("throttles are marked", () -> pixels(0xe1, 0x1d, 0x48) > 0);
      control("split-partitions", "");
      Patience.await("the split is marked", () -> pixels(0x5b, 0x63, 0xe6) > 0);
      awaitSamples(2 * samples);
      page.see("Last split").inspect("heat").fill("Theme", "dark").inspect("heat-dark");
      page.fill("Theme", "system").fill("Time", "0").gone("Last split");
    }
  }

  private void awaitSamples(int count) {
    Patience.await(
        "samples arrive",
        () ->
            page.evaluate("Number(document.querySelector('[type=range]').max)").asInt()
                >= count - 1);
  }

  void chartAndPriceTraffic() {
    for (int i = 0; i < 6; i++) {
      put("item-" + i);
    }
    page.go("/tables/" + table + "/charts").see("PutItem").see("Consumed").inspect("charts");
    String description = page.evaluate("document.querySelectorAll('.chart')[1].ariaLabel").asText();
    assertTrue(description.matches("Write units per second: Consumed up to 0\\.\\d+"), description);
    page.drive("recordCanvasText");
    page.fill("Time range", "24h");
    Patience.await(
        "the time axis has a 24-hour clock",
        () ->
            page.evaluate("drive.drawn.some((text) => /^(1[3-9]|2\\d):00$/.test(text))")
                .asBoolean());

    // One read and one write unit are the minimum: 730 hours * ($0.00013 + $0.00065).
    page.click("Cost").see("$0.57").inspect("cost").fill("Write unit per hour", "1").see("$730.09");
    page.reload().see("$730.09").fill("Write unit per hour", "x").see("Prices must be numbers");
    page.click("Reset").see("$0.57");
    String cost =
        """
        import('/console/data/cost.js').then((c) => JSON.stringify(c.monthlyCost(
          {units: 36000, peakPerSecond: 14, seconds: 3600}, 'Write',
          {writeRequests: 100, writeUnitHour: 1, utilizationPercent: 50})))
        """;
    assertEquals(
        "{\"capacity\":28,\"onDemand\":2628,\"provisioned\":20440}", page.evaluate(cost).asText());
  }

  void listAlarms() {
    page.go("/alarms").see("No alarms");
    cloudWatch(
        "PutMetricAlarm",
        """
        {'AlarmName':'throttled <b>writes</b>','Namespace':'AWS/DynamoDB','Statistic':'Sum',
         'MetricName':'WriteThrottleEvents','Dimensions':[{'Name':'TableName','Value':'%s'}],
         'Period':60,'EvaluationPeriods':1,'Threshold':10,
         'ComparisonOperator':'GreaterThanThreshold'}
        """
            .formatted(table));
    cloudWatch(
        "SetAlarmState",
        "{'AlarmName':'throttled <b>writes</b>','StateValue':'ALARM','StateReason':'A drill'}");
    page.click("In alarm").see("WriteThrottleEvents > 10").see("A drill").inspect("alarms");
    page.click("throttled <b>writes</b>").see("to ALARM").inspect("alarm-history").submit("Close");
  }

  private void cloudWatch(String operation, String request) {
    page.drive("cloudWatch", operation, request.replace('\'', '"'));
  }

  void showHitRate(int daxPort) throws IOException {
    page.go("/dax").see("No DAX reads");
    put("cached");
    int patience = (int) Patience.MAX.toMillis();
    Configuration configuration =
        Configuration.builder()
            .url("dax://127.0.0.1:" + daxPort)
            .region(Region.US_EAST_1)
            .credentialsProvider(
                StaticCredentialsProvider.create(AwsBasicCredentials.create("key", "secret")))
            .connectTimeoutMillis(patience)
            .requestTimeoutMillis(patience)
            .endpointRefreshTimeoutMillis(patience)
            .healthCheckTimeoutMillis(patience)
            .build();
    try (DynamoDbClient dax =
        ClusterDaxClient.builder().overrideConfiguration(configuration).build()) {
      for (int i = 0; i < 4; i++) {
        dax.getItem(get -> get.tableName(table).key(Map.of("id", AttributeValue.fromS("cached"))));
      }
    }
    page.fill("Time range", "6h").see("75%").inspect("dax");
  }
}
