package dev.partita.conformance.access;

import static dev.partita.conformance.access.ClosedRecoveryTest.assertContains;
import static dev.partita.conformance.access.ClosedRecoveryTest.backup;
import static dev.partita.conformance.access.ClosedRecoveryTest.call;
import static dev.partita.conformance.access.ClosedRecoveryTest.createOrders;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.access.identity.AuthMode;
import dev.partita.backup.disaster.DatabaseRecord;
import dev.partita.backup.job.RecordJson;
import dev.partita.conformance.CommandRun;
import dev.partita.conformance.regions.TestRegions;
import dev.partita.server.BackupSettings;
import dev.partita.server.NodeConfiguration;
import dev.partita.server.access.AccessSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsCredentials;

/** Disaster recovery of identities, alarms and auto scaling. */
@Tag("slow")
class InventoryRecoveryTest {
  private static final String SCALING = "application-autoscaling:";
  private static final String TARGET =
      "{'ServiceNamespace':'dynamodb','ResourceId':'table/orders',"
          + "'ScalableDimension':'dynamodb:table:ReadCapacityUnits',";
  private static final String ALARM =
      """
      {'AlarmName':'errors','Namespace':'AWS/DynamoDB','MetricName':'SystemErrors','Period':60,
       'Dimensions':[{'Name':'TableName','Value':'orders'}],'Statistic':'Sum','Threshold':%s,
       'EvaluationPeriods':1,'ComparisonOperator':'GreaterThanThreshold','ActionsEnabled':false,
       'Tags':[{'Key':'team','Value':'a'}]}
      """;
  private static final String NO_DELETES =
      """
      {"Statement":{"Effect":"Deny","Action":"dynamodb:DeleteItem",
       "Resource":"arn:aws:dynamodb:us-east-1:000000000000:table/orders"}}
      """;

  @TempDir static Path objects;
  private static AwsCredentials oldKey;
  private static String token;
  private static List<JsonNode> expected;

  private static ClosedServer start(UnaryOperator<NodeConfiguration.Builder> settings) {
    var store = new BackupSettings(objects.toString(), "archive", "", 1 << 30);
    return ClosedServer.start(builder -> settings.apply(builder.backup(store)));
  }

  @BeforeAll
  static void loseADatabase() throws Exception {
    try (ClosedServer lost = start(builder -> builder)) {
      createOrders(lost);
      oldKey = lost.user("shop", ClosedServer.ALL_TABLES, NO_DELETES);
      lost.iam("create-user", Map.of("UserName", "Former", "Tags", Map.of("team", "a")));
      lost.iam("update-user", Map.of("UserName", "Former", "Enabled", false));
      String trust =
          """
          {"Statement":{"Effect":"Allow","Action":"sts:AssumeRole",
           "Principal":{"AWS":"arn:aws:iam::000000000000:user/Former"}}}
          """;
      lost.iam(
          "create-role",
          Map.of("RoleName", "batch", "TrustPolicy", trust, "MaxSessionSeconds", 7200));
      lost.iam("attach-policy", Map.of("RoleName", "batch", "PolicyName", "shop-1"));
      token =
          lost.iam("create-metrics-token", Map.of("TokenName", "scraper")).get("Token").asText();
      monitor(lost);
      backup(lost, 0, "create --all");
      expected = inventory(lost);
      // Only settings are stored, so the state of an alarm causes no upload.
      var written = Files.getLastModifiedTime(record());
      call(
          lost,
          "cloudwatch:SetAlarmState",
          "{'AlarmName':'errors','StateValue':'ALARM','StateReason':'drill'}");
      backup(lost, 0, "create --all");
      assertEquals(written, Files.getLastModifiedTime(record()));
    }
  }

  private static void monitor(ClosedServer server) {
    call(server, "cloudwatch:PutMetricAlarm", ALARM.formatted(1));
    call(
        server,
        "cloudwatch:PutMetricAlarm",
        """
        {'AlarmName':'math','Threshold':0.5,'EvaluationPeriods':2,
         'ComparisonOperator':'LessThanThreshold','Metrics':[{'Id':'e','Expression':'m*2'},
          {'Id':'m','ReturnData':false,'MetricStat':{'Period':60,'Stat':'Sum',
           'Metric':{'Namespace':'AWS/DynamoDB','MetricName':'UserErrors'}}}]}
        """);
    call(
        server,
        SCALING + "RegisterScalableTarget",
        TARGET
            + "'MinCapacity':5,'MaxCapacity':50,'Tags':{'team':'b'},"
            + "'SuspendedState':{'DynamicScalingInSuspended':true}}");
    call(
        server,
        SCALING + "PutScalingPolicy",
        TARGET
            + """
            'PolicyName':'reads','PolicyType':'TargetTrackingScaling',
            'TargetTrackingScalingPolicyConfiguration':{'TargetValue':70,'ScaleInCooldown':9,
             'PredefinedMetricSpecification':{
              'PredefinedMetricType':'DynamoDBReadCapacityUtilization'}}}
            """);
    call(
        server,
        SCALING + "PutScheduledAction",
        TARGET
            + "'ScheduledActionName':'daily','Schedule':'cron(0 8 * * ? *)',"
            + "'StartTime':4000000000.5,'ScalableTargetAction':{'MinCapacity':9}}");
  }

  /** What clients see, without the administrator, states, timestamps and generated ids. */
  private static List<JsonNode> inventory(ClosedServer server) {
    List<JsonNode> all = new ArrayList<>();
    server.iam("list-users", Map.of()).get("Users").forEach(all::add);
    all.removeFirst();
    all.add(server.iam("list-roles", Map.of()));
    all.add(server.iam("get-policy", Map.of("PolicyName", "shop-2")));
    for (String kind : List.of("ScalingPolicies", "ScheduledActions", "ScalableTargets")) {
      call(server, SCALING + "Describe" + kind, "{'ServiceNamespace':'dynamodb'}")
          .get(kind)
          .forEach(all::add);
    }
    all.add(tags(server, SCALING, all.getLast().get("ScalableTargetARN")));
    for (JsonNode alarm : call(server, "cloudwatch:DescribeAlarms", "{}").get("MetricAlarms")) {
      all.add(alarm);
      all.add(tags(server, "cloudwatch:", alarm.get("AlarmArn")));
    }
    all.forEach(each ->
        each.properties()
            .removeIf(member -> member.getKey().matches("State.*|.*Timestamp|CreationTime")));
    return all.stream()
        .map(each -> each.toString().replaceAll("\\w{8}(-\\w{4}){3}-\\w{12}", "ID"))
        .map(TestRegions::parse)
        .toList();
  }

  private static JsonNode tags(ClosedServer server, String service, JsonNode arn) {
    return call(server, service + "ListTagsForResource", "{'ResourceARN':" + arn + "}");
  }

  private static List<String> users(ClosedServer server) {
    return server.iam("list-users", Map.of()).findValuesAsText("UserName");
  }

  @Test
  void everythingButSecretsReturns() throws Exception {
    try (ClosedServer rebuilt = start(builder -> builder)) {
      String plan = backup(rebuilt, 1, "restore --all --dry-run");
      assertContains("user shop: would restore", plan);
      assertContains("alarm errors: would restore", plan);
      backup(rebuilt, 0, "restore --all --tables-only");
      assertEquals(List.of("administrator"), users(rebuilt));
      assertEquals(0, call(rebuilt, "cloudwatch:DescribeAlarms", "{}").get("MetricAlarms").size());

      String output = backup(rebuilt, 1, "restore --all");
      assertContains("left out: access key " + oldKey.accessKeyId() + " of user shop", output);
      assertContains("left out: metrics token scraper", output);
      assertEquals(expected, inventory(rebuilt), output);
      assertContains("UnrecognizedClient", rebuilt.call(oldKey, "ListTables", "{}").body());

      // What a crash leaves: policies without their role, and a target without its tags.
      rebuilt.iam("delete-role", Map.of("RoleName", "batch"));
      JsonNode arn =
          call(rebuilt, SCALING + "DescribeScalableTargets", "{'ServiceNamespace':'dynamodb'}")
              .findValue("ScalableTargetARN");
      call(rebuilt, SCALING + "UntagResource", "{'TagKeys':['team'],'ResourceARN':" + arn + "}");
      AwsCredentials key = ClosedServer.key(rebuilt.iam("create-key", Map.of("UserName", "shop")));
      rebuilt.iam("create-metrics-token", Map.of("TokenName", "scraper"));
      backup(rebuilt, 0, "restore --all");
      assertEquals(expected, inventory(rebuilt));
      String item = "{\"TableName\":\"orders\",\"Key\":{\"pk\":{\"S\":\"a\"}}}";
      assertContains("\"Item\"", rebuilt.call(key, "GetItem", item).body());
      assertContains("AccessDenied", rebuilt.call(key, "DeleteItem", item).body());
    }
  }

  @Test
  void whatDiffersIsKeptAndNamed() throws Exception {
    try (ClosedServer rebuilt = start(builder -> builder)) {
      rebuilt.iam(
          "put-policy", Map.of("PolicyName", "shop-2", "Document", ClosedServer.ALL_TABLES));
      rebuilt.iam("create-user", Map.of("UserName", "Former"));
      call(rebuilt, "cloudwatch:PutMetricAlarm", ALARM.formatted(7));
      createOrders(rebuilt);
      String output = backup(rebuilt, 1, "restore --all");
      for (String name : List.of("policy shop-2", "user Former", "alarm errors")) {
        assertContains("left out: " + name + ": a different one exists", output);
      }
      assertContains("left out: user shop: it needs policy shop-2", output);
      assertContains("left out: role batch: it trusts user Former", output);
      assertContains("ReadCapacityUnits: table orders was not restored", output);
      assertEquals(List.of("administrator", "Former"), users(rebuilt));
      assertEquals(
          ClosedServer.ALL_TABLES,
          rebuilt.iam("get-policy", Map.of("PolicyName", "shop-2")).get("Document").asText());
      assertEquals(
          List.of("7.0", "0.5"),
          call(rebuilt, "cloudwatch:DescribeAlarms", "{}").findValuesAsText("Threshold"));
    }
  }

  @Test
  void identitiesNeedTheirOwnPermission(@TempDir Path home) throws Exception {
    try (ClosedServer rebuilt = start(builder -> builder)) {
      AwsCredentials key =
          rebuilt.user(
              "operator",
              ClosedServer.ALL_TABLES,
              ClosedServer.ALL_TABLES.replace("dynamodb:", "partita:Backup"));
      Path file =
          Files.writeString(
              home.resolve("credentials"),
              "[default]\naws_access_key_id = %s\naws_secret_access_key = %s\n"
                  .formatted(key.accessKeyId(), key.secretAccessKey()));
      CommandRun run =
          CommandRun.of(
              "backup",
              "restore",
              "--all",
              "--accept-omissions",
              "--endpoint=" + rebuilt.endpoint(),
              "--credentials=" + file);
      assertEquals(1, run.exitCode(), run.output());
      assertContains("partita:IamRestore", run.output());
      assertContains("orders: restored 1 items", run.output());
      assertEquals(List.of("administrator", "operator"), users(rebuilt));
    }
  }

  @Test
  void theModeStaysAndPoliciesOfAnotherRegionAreNotRestored() throws Exception {
    try (ClosedServer open =
        start(builder ->
            builder.region("eu-west-1").access(new AccessSettings(AuthMode.OPEN, null)))) {
      String output = backup(open, 1, "restore --all --database " + record().getFileName());
      assertContains("Run 'partita iam mode required'", output);
      assertContains("left out: policy shop-2: it names us-east-1", output);
      assertEquals(AuthMode.OPEN, open.node().access().mode());
      assertEquals(List.of("Former"), users(open));
    }
  }

  @Test
  void theRecordHasNoSecretsAndFormat7CanReadIt() throws Exception {
    String stored = Files.readString(record());
    StringBuilder decoded = new StringBuilder(stored);
    for (JsonNode each : TestRegions.parse(stored.lines().toList().getLast()).get("identities")) {
      decoded.append(new String(Base64.getDecoder().decode(each.asText()), StandardCharsets.UTF_8));
    }
    String all = decoded.toString();
    assertContains(oldKey.accessKeyId(), all);
    assertFalse(all.contains(oldKey.secretAccessKey()) || all.contains(token), all);
    byte[] body = stored.substring(stored.indexOf('\n') + 1).getBytes(StandardCharsets.UTF_8);
    assertEquals(1, RecordJson.read(body, DatabaseRecord.class).tables().size());
  }

  private static Path record() throws IOException {
    try (Stream<Path> files = Files.list(objects.resolve("archive/databases"))) {
      return files.findAny().orElseThrow();
    }
  }
}
