package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.testing.reference.Json;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how much throughput {@code --capacity enforced} lets an account ask for, and how often it
 * may lower it.
 *
 * <p>Source: answers of AWS, October 2026.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ThroughputQuotasTest {
  private static final String HIGHER_LIMITS =
      " Refer to the Amazon DynamoDB Developer Guide for current limits and how to request higher"
          + " limits.";
  private static final int HOURS_NEEDED = 4;

  @TempDir private static Path directory;
  private static Server server;
  private static Admin admin;

  @BeforeAll
  static void start() {
    server = Server.start(directory, "--capacity", "enforced", "--test-controls");
    admin = new Admin(server);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @AfterEach
  void reset() {
    admin.reset();
  }

  @Test
  void aSettingRaisesTheQuotas(@TempDir Path other) {
    try (Server raised = Server.start(other, "--capacity=enforced", "--table-limit=50000")) {
      assertEquals(50_000, raised.sdk().describeLimits().tableMaxWriteCapacityUnits());
      assertEquals(100_000, raised.sdk().describeLimits().accountMaxReadCapacityUnits());
      String above = raised.raw().post("CreateTable", create("above", units(50_001, 1))).text();
      assertTrue(above.contains("Per table maximum: 50000."), above);
      for (String name : List.of("first", "second")) {
        assertEquals(
            200, raised.raw().post("CreateTable", create(name, units(50_000, 1))).status());
      }
      String full = raised.raw().post("CreateTable", create("third", units(1, 1))).text();
      assertTrue(full.contains("Limit: 100000."), full);
    }
  }

  private static String units(long read, long write) {
    return "'ProvisionedThroughput':{'ReadCapacityUnits':%d,'WriteCapacityUnits':%d}"
        .formatted(read, write);
  }

  private static String create(String name, String members) {
    return ("{'TableName':'%s','KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],"
            + "'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],%s}")
        .formatted(name, members);
  }

  private static String table(String throughput) {
    String name = Tables.name();
    RawClient.Answer answer = server.raw().post("CreateTable", create(name, throughput));
    assertEquals(200, answer.status(), answer.text());
    Tables.awaitActive(server.sdk(), name);
    return name;
  }

  private static RawClient.Answer update(String table, String change) {
    RawClient.Answer answer =
        server.raw().post("UpdateTable", "{'TableName':'%s',%s}".formatted(table, change));
    Tables.awaitActive(server.sdk(), table);
    return answer;
  }

  private static void accepted(String table, String change) {
    RawClient.Answer answer = update(table, change);
    assertEquals(200, answer.status(), answer.text());
  }

  private static String refused(RawClient.Answer answer) {
    assertEquals(400, answer.status(), answer.text());
    Json.ObjectOf error = answer.json();
    assertEquals(
        "com.amazonaws.dynamodb.v20120810#LimitExceededException",
        error.text("__type").orElse(""),
        answer.text());
    return error.text("message").orElse("");
  }

  private static long decreasesToday(String table) {
    return server
        .sdk()
        .describeTable(r -> r.tableName(table))
        .table()
        .provisionedThroughput()
        .numberOfDecreasesToday();
  }

  @Test
  void afterFourDecreasesThereIsOneAnHour() {
    if (Instant.now().atOffset(ZoneOffset.UTC).getHour() >= 24 - HOURS_NEEDED) {
      // All of it is to happen on one day.
      admin.control("shift-clock", "'By':'%dh'".formatted(HOURS_NEEDED));
    }
    String table = table(units(10, 10));
    for (int decrease = 1; decrease <= 4; decrease++) {
      accepted(table, units(10 - decrease, 10 - decrease));
      assertEquals(decrease, decreasesToday(table));
    }
    String message = refused(update(table, units(1, 20)));
    String time =
        "\\w+, \\w+ \\d+, \\d{4} at \\d+:\\d\\d:\\d\\d [AP]M" + " Coordinated Universal Time";
    assertTrue(
        message.matches(
            "Subscriber limit exceeded: Provisioned throughput decreases are limited within a given"
                + " UTC day\\. After the first 4 decreases, each subsequent decrease in the same"
                + " UTC day can be performed at most once every 3600 seconds\\. Number of decreases"
                + " today: 4\\. Last decrease at "
                + time
                + "\\. Next decrease can be made at "
                + time),
        message);
    accepted(table, units(6, 20));
    admin.control("shift-clock", "'By':'1h'");
    accepted(table, units(1, 20));
    assertEquals(5, decreasesToday(table));
    refused(update(table, units(1, 1)));
    admin.control("shift-clock", "'By':'1d'");
    assertEquals(0, decreasesToday(table));
    accepted(table, units(1, 1));
  }

  @Test
  @Order(1) // It counts the units of all tables.
  void anAccountHasSoManyUnits() {
    assertEquals(
        "The requested ReadCapacityUnits, 40001, is above the per table maximum for the account in"
            + " us-east-1. Per table maximum: 40000."
            + HIGHER_LIMITS,
        refused(server.raw().post("CreateTable", create(Tables.name(), units(40_001, 1)))));
    String first = table(units(1, 40_000));
    String second = table(units(1, 39_000));
    assertEquals(
        "This request would have caused the WriteCapacityUnits limit to be exceeded for the account"
            + " in us-east-1. Current WriteCapacityUnits reserved by the account: 79000. Limit:"
            + " 80000. Requested: 1001."
            + HIGHER_LIMITS,
        refused(server.raw().post("CreateTable", create(Tables.name(), units(1, 1_001)))));
    server.sdk().deleteTable(r -> r.tableName(first));
    server.sdk().deleteTable(r -> r.tableName(second));
  }

  @ParameterizedTest
  @CsvSource({
    "OnDemandThroughput, MaxReadRequestUnits, Read",
    "OnDemandThroughput, MaxWriteRequestUnits, Write",
    "WarmThroughput, ReadUnitsPerSecond, Read",
    "WarmThroughput, WriteUnitsPerSecond, Write"
  })
  void nothingAboveTheQuotaCanBeAskedFor(String structure, String member, String kind) {
    String asked = "'BillingMode':'PAY_PER_REQUEST','%s':{'%s':40001}".formatted(structure, member);
    assertEquals(
        ("Subscriber limit exceeded: Requested %s for %s for table exceeds TableMax%sCapacityUnits"
                + " of the account in region us-east-1")
            .formatted(member, structure, kind),
        refused(server.raw().post("CreateTable", create(Tables.name(), asked))));
  }

  @Test
  void aTableBecomesOnDemandFourTimesADay() {
    String table = table(units(1, 1));
    for (int round = 1; round <= 4; round++) {
      accepted(table, "'BillingMode':'PAY_PER_REQUEST'");
      accepted(table, "'BillingMode':'PROVISIONED'," + units(1, 1));
    }
    String message = refused(update(table, "'BillingMode':'PAY_PER_REQUEST'"));
    assertTrue(
        message.startsWith("Subscriber limit exceeded: Update to PayPerRequest mode are limited"),
        message);
    admin.control("shift-clock", "'By':'1d'");
    accepted(table, "'BillingMode':'PAY_PER_REQUEST'");
  }

  @Test
  void theTableClassChangesTwiceInThirtyDays() {
    String standard = "'TableClass':'STANDARD'";
    String infrequent = "'TableClass':'STANDARD_INFREQUENT_ACCESS'";
    String table = table(units(1, 1) + "," + infrequent);
    accepted(table, standard);
    accepted(table, standard);
    admin.control("shift-clock", "'By':'1d'");
    accepted(table, infrequent);
    assertEquals(
        "Subscriber limit exceeded: Updates to TableClass are limited to 2 times in 30 day(s).",
        refused(update(table, standard)));
    admin.control("shift-clock", "'By':'29d'");
    accepted(table, standard);
    refused(update(table, infrequent));
  }

  @Test
  void warmThroughputGivesPartitions() {
    String table = table("'BillingMode':'PAY_PER_REQUEST'");
    accepted(table, "'WarmThroughput':{'WriteUnitsPerSecond':6000}");
    Patience.await(
        "the table is warm",
        () ->
            server
                .sdk()
                .describeTable(r -> r.tableName(table))
                .table()
                .warmThroughput()
                .statusAsString()
                .equals("ACTIVE"));
    assertTrue(
        admin.get("heat?table=" + table).json().members().get("Partitions")
                instanceof Json.ArrayOf partitions
            && partitions.elements().size() == 6);
  }
}
