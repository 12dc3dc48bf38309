package dev.partita.conformance.account;

import static dev.partita.conformance.account.AccountServer.CLOUDWATCH;
import static dev.partita.conformance.account.AccountServer.DEFAULT;
import static dev.partita.conformance.account.AccountServer.SCALING;
import static dev.partita.conformance.account.AccountServer.item;
import static dev.partita.conformance.account.AccountServer.texts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.client.JsonTree;
import dev.partita.conformance.CommandRun;
import dev.partita.conformance.Patience;
import dev.partita.conformance.account.AccountServer.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One server with the least memory, whose default account has the table Orders with one item. */
class AccountsTest {
  private static final String ORDERS = "Orders";
  private static final List<String> SEED = List.of("seed");

  @TempDir static Path directory;
  private static AccountServer server;

  @BeforeAll
  static void start() throws IOException {
    Path init = Files.createDirectory(directory.resolve("init"));
    String schema = "{'TableName': 'Orders', " + AccountServer.SCHEMA + "}";
    Files.writeString(init.resolve("Orders.schema.json"), schema.replace('\'', '"'));
    Files.writeString(init.resolve("Orders.jsonl"), "{\"id\": \"seed\"}\n");
    Files.createDirectories(directory.resolve("objects/bucket"));
    server =
        new AccountServer(
            directory,
            Map.of(
                "_JAVA_OPTIONS", "-Xmx96m -Djava.io.tmpdir=" + Files.createDirectory(temporary())),
            "--memory=256M",
            "--replication-groups=2",
            "--object-store=" + directory.resolve("objects"),
            "--init=" + init);
  }

  private static Path temporary() {
    return directory.resolve("tmp");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @AfterEach
  void dropAll() {
    accounts().stream().filter(id -> !id.equals(DEFAULT)).forEach(server::drop);
    server.reset(DEFAULT);
  }

  private static List<String> accounts() {
    return server.get("any", "accounts").ok().get("Accounts").elements().stream()
        .map(JsonTree::text)
        .toList();
  }

  private static void assertRefused(int status, String message, Response response) {
    assertEquals(status, response.status(), response.text());
    assertTrue(response.text().contains(message), response.text());
  }

  @Test
  void onlyTwelveDigitsSelectAnAccount() {
    for (String key : List.of(DEFAULT, "partita", "12345678901", "1234567890123", "12345678901x")) {
      assertEquals(SEED, server.ids(key, ORDERS), key);
    }
    List<CompletableFuture<Response>> first =
        Stream.generate(() -> server.start("123456789012", "ListTables", "")).limit(8).toList();
    first.forEach(each -> assertEquals(List.of(), each.join().ok().get("TableNames").elements()));
    assertEquals(List.of(DEFAULT, "123456789012"), accounts());
  }

  @Test
  void theKeyOfADroppedAccountIsRefusedUntilAForkTakesIt() {
    String fork = server.fork(DEFAULT);
    server.drop(fork);
    String message = "there is no account " + fork + ": it was dropped";
    assertRefused(400, message, server.send(fork, "Scan", "'TableName': 'Orders'"));
    assertRefused(404, message, server.get(fork, "status"));
    assertEquals(List.of(DEFAULT), accounts());
    server.post("any", "accounts/fork?Account=" + fork).ok();
    assertEquals(SEED, server.ids(fork, ORDERS));
  }

  @Test
  void aResetRestoresTheStateAtTheForkAndEndsTheControls() {
    server.put("any", ORDERS, "before", "x").ok();
    String fork = server.fork(DEFAULT);
    server.put("any", ORDERS, "after", "x").ok();
    server.put(fork, ORDERS, "own", "x").ok();
    server.post("any", "test-controls/fail?TableName=Orders&Error=error&account=" + fork).ok();
    assertEquals(List.of("after", "before", "seed"), server.ids("any", ORDERS));
    server.reset(DEFAULT);
    server.reset(fork);
    assertEquals(SEED, server.ids("any", ORDERS));
    assertEquals(List.of("before", "seed"), server.ids(fork, ORDERS));
  }

  @Test
  void theClockAndTheMetricsBelongToOneAccount() {
    String ttl = "'TimeToLiveSpecification': {'AttributeName': 'expires', 'Enabled': true}";
    server.call("any", "UpdateTimeToLive", "'TableName': 'Orders', " + ttl);
    server.call(
        "any",
        "PutItem",
        "'TableName': 'Orders', 'Item': {'id': {'S': 'brief'}, 'expires': {'N': '%s'}}",
        System.currentTimeMillis() / 1000 + 86_400);
    server.post("any", "test-controls/shift-clock?By=2m").ok();
    Patience.await("the metrics of the source", () -> writeUnits("any") > 0);
    String early = server.fork(DEFAULT);
    String late = server.fork(DEFAULT);
    server.post(late, "test-controls/shift-clock?By=2d").ok();
    Patience.await("the expiry", () -> server.ids(late, ORDERS).equals(SEED));
    server.post(early, "test-controls/shift-clock?By=5m").ok();
    server.post(early, "test-controls/expire-now?TableName=Orders").ok();
    assertEquals(List.of("brief", "seed"), server.ids(early, ORDERS));
    assertEquals(0, writeUnits(early));
  }

  private static double writeUnits(String key) {
    long now = System.currentTimeMillis() / 1000;
    String members =
        """
        'Namespace': 'AWS/DynamoDB', 'MetricName': 'ConsumedWriteCapacityUnits', 'Period': 60,
        'Dimensions': [{'Name': 'TableName', 'Value': 'Orders'}], 'Statistics': ['Sum'],
        'StartTime': %s, 'EndTime': %s\
        """;
    return server
        .call(key, CLOUDWATCH + "GetMetricStatistics", members, now - 7_200, now + 3_600)
        .get("Datapoints")
        .elements()
        .stream()
        .mapToDouble(point -> point.get("Sum").number().doubleValue())
        .sum();
  }

  @Test
  void aForkHasRecoveryAndAutoScalingOfItsOwn() throws IOException {
    String source = server.fork(DEFAULT);
    String units = "'ProvisionedThroughput': {'ReadCapacityUnits': 5, 'WriteCapacityUnits': 5}";
    server.call(
        source,
        "UpdateTable",
        "'TableName': 'Orders', 'BillingMode': 'PROVISIONED', %s,"
            + " 'GlobalSecondaryIndexUpdates': [{'Update': {'IndexName': 'byValue', %1$s}}]",
        units);
    server.awaitActive(source, ORDERS);
    server.call(
        source,
        SCALING + "RegisterScalableTarget",
        "'ServiceNamespace': 'dynamodb', 'ResourceId': 'table/Orders', 'MinCapacity': 5,"
            + " 'MaxCapacity': 9, 'ScalableDimension': 'dynamodb:table:ReadCapacityUnits'");
    server.call(
        source,
        "UpdateContinuousBackups",
        "'TableName': 'Orders', 'PointInTimeRecoverySpecification':"
            + " {'PointInTimeRecoveryEnabled': true, 'RecoveryPeriodInDays': 7}");
    String fork = server.fork(source);
    server.drop(source);

    JsonTree targets =
        server.call(fork, SCALING + "DescribeScalableTargets", "'ServiceNamespace': 'dynamodb'");
    List<String> arns = texts(targets.get("ScalableTargets"), "ScalableTargetARN");
    assertTrue(arns.size() == 1 && arns.getFirst().contains(fork), arns::toString);
    JsonTree recovery =
        server
            .call(fork, "DescribeContinuousBackups", "'TableName': 'Orders'")
            .get("ContinuousBackupsDescription")
            .get("PointInTimeRecoveryDescription");
    assertEquals(7, recovery.get("RecoveryPeriodInDays").number().intValue());
    server.call(
        fork,
        "RestoreTableToPointInTime",
        "'SourceTableName': 'Orders', 'TargetTableName': 'Restored', 'UseLatestRestorableTime': true");
    server.awaitActive(fork, "Restored");
    assertEquals(SEED, server.ids(fork, "Restored"));

    String arn = server.describe(fork, ORDERS).get("TableArn").text();
    server.call(fork, "ExportTableToPointInTime", "'TableArn': '%s', 'S3Bucket': 'bucket'", arn);
    Patience.await(
        "the export",
        () ->
            texts(server.call(fork, "ListExports", "").get("ExportSummaries"), "ExportStatus")
                .equals(List.of("COMPLETED")));
    assertTrue(hasEntry(directory.resolve("objects/bucket"), "manifest-summary"));
    assertFalse(hasEntry(directory.resolve("objects"), "partita-archive"));
    assertTrue(hasEntry(temporary(), "partita-archive"));
    server.drop(fork);
    assertFalse(hasEntry(temporary(), "archive"));
  }

  private static boolean hasEntry(Path root, String name) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files.anyMatch(file -> file.getFileName().toString().contains(name));
    }
  }

  private static CompletableFuture<Response> transact(String account, String value) {
    List<String> puts =
        IntStream.range(0, 8)
            .mapToObj(
                id -> "{'Put': {'TableName': 'Orders', 'Item': " + item("k" + id, value) + "}}")
            .toList();
    return server.start(account, "TransactWriteItems", "'TransactItems': " + puts);
  }

  @Test
  void aForkHasWholeTransactionsOverSeveralGroups() {
    transact(DEFAULT, "0").join().ok();
    AtomicBoolean isWriting = new AtomicBoolean(true);
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(() -> {
          for (int value = 1; isWriting.get(); value++) {
            transact(DEFAULT, "" + value).join();
          }
        });
    List<String> forks = Stream.generate(() -> server.fork(DEFAULT)).limit(20).toList();
    isWriting.set(false);
    writer.join();
    List<String> gets =
        IntStream.range(0, 8)
            .mapToObj(id -> "{'Get': {'TableName': 'Orders', 'Key': {'id': {'S': 'k" + id + "'}}}}")
            .toList();
    for (String fork : forks) {
      // A transaction that was in flight holds its locks until the fork has recovered it.
      Patience.await(
          "the recovery",
          () -> server.send(fork, "TransactGetItems", "'TransactItems': " + gets).status() == 200);
      JsonTree items = server.call(fork, "TransactGetItems", "'TransactItems': " + gets);
      assertEquals(
          1,
          items.get("Responses").elements().stream()
              .map(each -> each.get("Item").get("v").get("S").text())
              .distinct()
              .count(),
          items::json);
    }
  }

  @Test
  void aDropAnswersTheRequestsThatItsControlsHold() {
    String fork = server.fork(DEFAULT);
    server.post(fork, "test-controls/hold-transactions?TableName=Orders").ok();
    CompletableFuture<Response> held = transact(fork, "held");
    Patience.await(
        "the hold",
        () ->
            server.get(fork, "test-controls").ok().get("HeldTransactions").number().intValue() > 0);
    transact(DEFAULT, "free").join().ok();
    server.drop(fork);
    Response response = held.join();
    assertTrue(response.status() == 200 || response.status() == 500, response.text());
    assertEquals(List.of(DEFAULT), accounts());
  }

  @Test
  void theNumberOfAccountsIsLimited() {
    List<String> forks = Stream.generate(() -> server.fork(DEFAULT)).limit(63).toList();
    String limit = "limit of 64 accounts";
    assertRefused(409, limit, server.post("any", "accounts/fork"));
    assertRefused(400, limit, server.send("210987654321", "ListTables", ""));
    server.reset(forks.getFirst());
    server.drop(forks.getLast());
    server.call("210987654321", "ListTables", "");
  }

  @Test
  void theTablesOfAllAccountsShareTheHeap() {
    String large =
        """
        'TableName': 'Large', 'KeySchema': [{'AttributeName': 'id', 'KeyType': 'HASH'}],
        'AttributeDefinitions': [{'AttributeName': 'id', 'AttributeType': 'S'}],
        'ProvisionedThroughput': {'ReadCapacityUnits': 1, 'WriteCapacityUnits': 999000}\
        """;
    String origin = server.fork(DEFAULT);
    server.send(origin, "CreateTable", large).ok();
    Response refused =
        Stream.generate(() -> server.post("any", "accounts/fork?From=" + origin))
            .filter(response -> response.status() != 200)
            .findFirst()
            .orElseThrow();
    String remedy = "delete tables, or raise the setting";
    assertRefused(409, remedy, refused);
    assertRefused(400, remedy, server.send("310987654321", "CreateTable", large));
    server.drop(origin);
    server.send("310987654321", "CreateTable", large).ok();
  }

  @Test
  @Tag("slow")
  void backupsOfManyAccountsShareTheHeap() {
    Random random = new Random(1);
    byte[] noise = new byte[150_000];
    for (int id = 0; id < 30; id++) {
      random.nextBytes(noise);
      String item = "{'id': {'S': '%s'}, 'noise': {'B': '%s'}}";
      server.call(
          "any",
          "PutItem",
          "'TableName': 'Orders', 'Item': " + item,
          id,
          Base64.getEncoder().encodeToString(noise));
    }
    List<String> forks = Stream.generate(() -> server.fork(DEFAULT)).limit(40).toList();
    forks.stream()
        .map(fork ->
            server.start(fork, "CreateBackup", "'TableName': 'Orders', 'BackupName': 'all'"))
        .toList()
        .forEach(response -> response.join().ok());
    for (String fork : forks) {
      Patience.await(
          "the backup",
          () ->
              texts(server.call(fork, "ListBackups", "").get("BackupSummaries"), "BackupStatus")
                  .equals(List.of("AVAILABLE")));
    }
  }

  @Test
  void theDataIsLimitedAndAResetFreesIt() {
    long before = server.get("any", "accounts").ok().get("DataBytes").number().longValue();
    String greedy = server.fork(DEFAULT);
    int count = 0;
    // Smaller items use the space that the largest leave.
    for (int bytes : List.of(399 << 10, 20 << 10)) {
      Response response;
      do {
        assertTrue(count < 150, "there is no limit");
        String item =
            "{'id': {'S': '%d'}, 'pad': {'S': '%s'}}".formatted(count++, "x".repeat(bytes));
        response = server.send(greedy, "PutItem", "'TableName': 'Orders', 'Item': " + item);
      } while (response.status() == 200);
      assertTrue(count > 20, "refused write " + count);
      assertRefused(503, "MiB of data", response);
    }
    assertRefused(409, "MiB of data", server.post("any", "accounts/fork"));
    assertEquals(SEED, server.ids("any", ORDERS));
    Patience.await("the warning", () -> server.process.output().toString().contains("MiB of data"));
    server.reset(greedy);
    server.put(greedy, ORDERS, "a", "x").ok();
    assertEquals(
        (double) before,
        server.get("any", "accounts").ok().get("DataBytes").number().doubleValue(),
        100_000);
  }

  @Test
  void wrongCommandsAreRefused() {
    assertRefused(
        404, "no account 111111111111", server.post("any", "accounts/fork?From=111111111111"));
    assertRefused(404, "no account", server.post("any", "accounts/reset?Account=111111111111"));
    assertRefused(404, "no account", server.get("any", "status?account=111111111111"));
    assertRefused(400, "twelve digits", server.get("any", "status?account=1"));
    assertRefused(400, "twelve digits", server.post("any", "accounts/fork?Account=abc"));
    assertRefused(400, "Account is missing", server.post("any", "accounts/drop"));
    assertRefused(409, "exists", server.post("any", "accounts/fork?Account=" + DEFAULT));
    assertRefused(409, "reset it", server.post("any", "accounts/drop?Account=" + DEFAULT));
    assertRefused(405, "POST", server.get("any", "accounts/fork"));
    assertRefused(409, "--accounts", server.post("any", "iam/mode"));
    assertEquals(List.of(DEFAULT), accounts());
  }

  @Test
  void theCommandManagesAccounts() throws IOException, InterruptedException {
    String id = "222222222222";
    String changes = "partita accounts: changes " + server.process.address() + "\n";
    assertEquals(new CommandRun(0, changes + id + "\n"), command("fork", id));
    server.put(id, ORDERS, "a", "x").ok();
    String second = command("fork", "--from", id).output().lines().toList().getLast();
    assertEquals(new CommandRun(0, changes), command("reset", id));
    assertEquals(SEED, server.ids(id, ORDERS));
    assertEquals(List.of("a", "seed"), server.ids(second, ORDERS));
    assertEquals(new CommandRun(0, changes), command("reset", id, "--from", second));
    assertEquals(List.of("a", "seed"), server.ids(id, ORDERS));
    assertEquals(new CommandRun(0, changes), command("drop", second));
    assertEquals(new CommandRun(0, DEFAULT + "\n" + id + "\n"), command("list"));
    assertEquals(
        new CommandRun(1, changes + "partita accounts: there is no account " + second + "\n"),
        command("drop", second));
  }

  private static CommandRun command(String... words) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of("accounts"));
    all.addAll(List.of(words));
    all.add("--endpoint=" + server.process.address());
    return CommandRun.of(all.toArray(String[]::new));
  }

  @Test
  void settingsThatCannotHoldAreRefusedByName() throws IOException, InterruptedException {
    Map<String, String> environment =
        Map.of(
            "PARTITA_CLUSTER", "c",
            "PARTITA_NODE", "n1",
            "PARTITA_NODES", "n1=127.0.0.1:1");
    CommandRun run =
        CommandRun.of(
            environment,
            "",
            "start",
            "--accounts",
            "--port=0",
            "--data=" + directory.resolve("unused"),
            "--auth=required",
            "--dax",
            "--regions=us-east-1,eu-west-1");
    assertEquals(2, run.exitCode(), run.output());
    for (String setting : List.of("a cluster", "data", "auth", "dax", "regions")) {
      assertTrue(run.output().contains("accounts excludes " + setting), run.output());
    }
    assertFalse(Files.exists(directory.resolve("unused")));
  }
}
