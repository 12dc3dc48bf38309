package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/** Tests {@code partita export} and {@code partita import}. */
@ExtendWith(SharedServer.class)
class TransferCommandsTest {
  private final Server server;
  private final Path directory;

  TransferCommandsTest(Server server, @TempDir Path directory) {
    this.server = server;
    this.directory = directory;
  }

  private CommandRun run(String... words) {
    return LocalCommand.run(server.address(), words);
  }

  private CommandRun runProcess(String... words) throws Exception {
    return CommandRun.of(
        Map.of("AWS_ENDPOINT_URL_DYNAMODB", server.address().toString()), "", words);
  }

  private Set<Map<String, AttributeValue>> items(String table) {
    return server.sdk().scanPaginator(scan -> scan.tableName(table)).items().stream()
        .collect(Collectors.toSet());
  }

  private TableDescription describe(String table) {
    return server.sdk().describeTable(describe -> describe.tableName(table)).table();
  }

  @Test
  void aTableComesBackAsItWas() throws Exception {
    String table = "shop_transfer";
    Path file = directory.resolve("items.jsonl");
    Path schema = directory.resolve("schema.json");
    assertEquals(0, run("demo", "--table", table).exitCode());
    Set<Map<String, AttributeValue>> before = items(table);
    TableDescription described = describe(table);
    CommandRun exported =
        runProcess("export", table, file.toString(), "--schema", schema.toString());
    assertEquals(0, exported.exitCode(), exported.output());
    assertEquals(before.size(), Files.readAllLines(file).size());
    server.sdk().deleteTable(delete -> delete.tableName(table));
    Tables.awaitGone(server.sdk(), table);

    CommandRun imported =
        runProcess("import", table, file.toString(), "--schema", schema.toString());
    assertEquals(0, imported.exitCode(), imported.output());
    assertEquals(before, items(table));
    TableDescription made = describe(table);
    assertEquals(described.keySchema(), made.keySchema());
    assertEquals(described.streamSpecification(), made.streamSpecification());
    assertEquals(
        described.billingModeSummary().billingMode(), made.billingModeSummary().billingMode());
    assertEquals(
        described.globalSecondaryIndexes().stream()
            .map(index -> List.of(index.indexName(), index.keySchema(), index.projection()))
            .toList(),
        made.globalSecondaryIndexes().stream()
            .map(index -> List.of(index.indexName(), index.keySchema(), index.projection()))
            .toList());
    assertEquals(
        "expires",
        server
            .sdk()
            .describeTimeToLive(describe -> describe.tableName(table))
            .timeToLiveDescription()
            .attributeName());
  }

  @Test
  void filesOfAwssOwnExportAreReadAsTheyAre() throws Exception {
    String table = Tables.withPartitionKey(server.sdk());
    Path file = directory.resolve("data.json.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      for (int number = 0; number < 1000; number++) {
        out.write(
            ("{\"Item\":{\"p\":{\"S\":\"" + number + "\"}}}\n").getBytes(StandardCharsets.UTF_8));
      }
    }
    CommandRun run = run("import", table, file.toString());
    assertEquals(0, run.exitCode(), run.output());
    assertEquals(1000, items(table).size());
  }

  @Test
  void linesThatFailAreNamedAndTheOthersImported() throws Exception {
    String table = Tables.withPartitionKey(server.sdk());
    Path file = directory.resolve("items.jsonl");
    Files.writeString(
        file,
        """
        {"p": {"S": "a"}, "n": {"N": "1"}}
        {"p": {"N": "2"}}
        {"p": {"S": "a"}, "n": {"N": "3"}}

        {"p": {"S": "b"}
        {"p": {"S": "c"}}
        """);
    CommandRun run = run("import", table, file.toString());
    assertEquals(1, run.exitCode(), run.output());
    List<String> lines = run.output().lines().toList();
    assertTrue(lines.get(1).startsWith(file + ", line 5: no item: "), run.output());
    assertTrue(lines.get(2).startsWith(file + ", line 2: ValidationException: "), run.output());
    assertTrue(lines.get(3).endsWith("; 2 lines failed"), run.output());
    assertEquals(
        Set.of(
            Map.of("p", AttributeValue.fromS("a"), "n", AttributeValue.fromN("3")),
            Map.of("p", AttributeValue.fromS("c"))),
        items(table));
  }

  @Test
  void whatCannotGoOnSaysFromWhichLineToGoOn() throws Exception {
    Path file = directory.resolve("items.jsonl");
    Files.write(
        file, IntStream.range(0, 100).mapToObj(n -> "{\"p\":{\"S\":\"" + n + "\"}}").toList());
    CommandRun run = run("import", Tables.name(), file.toString());
    assertEquals(1, run.exitCode(), run.output());
    assertTrue(run.output().contains("ResourceNotFoundException"), run.output());
    assertTrue(run.output().endsWith("line 0; continue with --from-line 1\n"), run.output());

    String table = Tables.withPartitionKey(server.sdk());
    assertEquals(0, run("import", table, file.toString(), "--from-line", "91").exitCode());
    assertEquals(10, items(table).size());
  }

  @Test
  void throttlingIsOutlasted(SharedServer.OfGroups servers) throws Exception {
    Server throttling = servers.withTestControls(1);
    String table = Tables.withPartitionKey(throttling.sdk());
    throttling
        .raw()
        .postToAdmin(
            "test-controls/fail", "{'TableName':'" + table + "','Error':'throttle','Count':'3'}");
    CommandRun run =
        CommandRun.of(
            Map.of("AWS_ENDPOINT_URL", throttling.address().toString()),
            "{\"p\":{\"S\":\"a\"}}\n{\"p\":{\"S\":\"b\"}}\n",
            "import",
            table);
    assertEquals(0, run.exitCode(), run.output());
    assertEquals(2, throttling.sdk().scan(scan -> scan.tableName(table)).count());
  }

  @Test
  void everyFormatIsReadWithAByteOrderMarkAndCarriageReturns() throws Exception {
    Map<String, String> files =
        Map.of(
            "lines",
            "{'p':{'S':'a'}}\r{'p':{'S':'b'}}",
            "json",
            "{'Item':\r{'p':{'S':'a'}}}{'Item':{'p':{'S':'b'}}}",
            "ion",
            "{Item:{p:'a'}}\r{Item:{p:'b'}}",
            "csv",
            "p\r\na\r'b'");
    for (Map.Entry<String, String> format : files.entrySet()) {
      String table = Tables.withPartitionKey(server.sdk());
      Path file =
          Files.writeString(
              directory.resolve("items"), "\uFEFF" + format.getValue().replace('\'', '"'));
      CommandRun run = run("import", table, file.toString(), "--format", format.getKey());
      assertEquals(0, run.exitCode(), run.output());
      assertEquals(
          Set.of(Map.of("p", AttributeValue.fromS("a")), Map.of("p", AttributeValue.fromS("b"))),
          items(table));
    }
  }

  @Test
  void aMissingFileIsNamed() throws Exception {
    CommandRun run = run("import", Tables.withPartitionKey(server.sdk()), "missing.jsonl");
    assertEquals(1, run.exitCode());
    assertTrue(run.output().contains("no such file: missing.jsonl"), run.output());
  }
}
