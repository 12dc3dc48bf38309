package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.testing.reference.Json;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Tests {@code partita sql} without a terminal. */
@ExtendWith(SharedServer.class)
class SqlCommandTest {
  private final Server server;

  SqlCommandTest(Server server) {
    this.server = server;
  }

  private CommandRun sql(String input, String... words) throws Exception {
    String[] all = new String[words.length + 1];
    all[0] = "sql";
    System.arraycopy(words, 0, all, 1, words.length);
    Map<String, String> environment = Map.of("AWS_ENDPOINT_URL", server.address().toString());
    return input.isEmpty()
        ? LocalCommand.run(environment, all)
        : CommandRun.of(environment, input, all);
  }

  @Test
  void showsATableWithItsKeysFirstAndWhatItCost() throws Exception {
    String table = Tables.withSortKey(server.sdk());
    CommandRun run =
        sql(
            """
            INSERT INTO "%1$s" VALUE {'p': 'a', 's': 2, 'd': 'x;y', 'l': [1, 'it''s']};
            -- a comment; with a semicolon
            SELECT * FROM "%1$s"
              WHERE p = 'a'
            """
                .formatted(table));
    assertEquals(
        """
        partita sql: changes %s
        done, 1 capacity unit
        p  s  d    l
        -  -  ---  ------------
        a  2  x;y  [1, 'it''s']
        1 item, 0.5 capacity units
        """
            .formatted(server.address()),
        run.output());
    assertEquals(0, run.exitCode());
  }

  @Test
  void theFirstStatementThatFailsEndsAScriptInTheWordsOfTheServer() throws Exception {
    String table = Tables.withPartitionKey(server.sdk());
    String insert = "INSERT INTO \"" + table + "\" VALUE {'p': '%s'}";
    CommandRun run =
        sql("", "-c", "SELEKT 1", "-c", insert.formatted("never"), "-c", insert.formatted("b"));
    assertEquals(1, run.exitCode(), run.output());
    assertTrue(run.output().contains("partita sql: ValidationException: "), run.output());
    assertEquals(0, server.sdk().scan(scan -> scan.tableName(table)).count());
  }

  @Test
  void aLongResultIsReadToItsEnd() throws Exception {
    String table = Tables.withSortKey(server.sdk());
    String text = "x".repeat(300_000);
    for (int number = 0; number < 8; number++) {
      Map<String, AttributeValue> item =
          Map.of(
              "p", AttributeValue.fromS("a"),
              "s", AttributeValue.fromN(Integer.toString(number)),
              "text", AttributeValue.fromS(text));
      server.sdk().putItem(put -> put.tableName(table).item(item));
    }
    CommandRun run = sql("", "--json", "-c", "SELECT * FROM \"" + table + "\" WHERE p = 'a'");
    assertEquals(0, run.exitCode());
    assertEquals(
        "partita sql: reads " + server.address(), run.output().lines().toList().getFirst());
    assertEquals(8, run.output().lines().skip(1).count());
    assertEquals(
        Json.parse("{\"p\":{\"S\":\"a\"},\"s\":{\"N\":\"7\"},\"text\":{\"S\":\"" + text + "\"}}"),
        Json.parse(run.output().lines().toList().getLast()));
  }
}
