package dev.partita.conformance.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.partita.base.Clock;
import dev.partita.conformance.CommandRun;
import dev.partita.inspect.advice.Report;
import dev.partita.inspect.traffic.Traffic;
import dev.partita.inspect.trial.Trials;
import dev.partita.json.JsonRecord;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code partita advise} says of a report whose trials had no time. */
class OutOfTimeTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final String GET =
      """
      {"Operation":"GetItem","TableName":"late",
       "Counts":{"REQUESTS":600,"EXECUTED":600,"READ_HALF_UNITS":600}}
      """;

  private static final String SCAN =
      """
      {"Operation":"Scan","TableName":"late","Pattern":"FILTER a = ?",
       "Plan":{"Scan":true,"Equal":["a"],"Filtered":["a"],"ReturnsAll":true},
       "Samples":{"S":[%s]},
       "Counts":{"REQUESTS":1,"EXECUTED":1,"READ_HALF_UNITS":2,"ITEMS_READ":9}}
      """
          .formatted(
              JSON.valueToTree(
                      """
                      {"TableName":"late","FilterExpression":"a = :a",
                       "ExpressionAttributeValues":{":a":{"S":"1"}}}
                      """)
                  .toString());

  /** Three keys were read, so hot-key must know how many are stored. */
  private static final String TABLE =
      """
      {"TableName":"late","Written":{},"Resources":[{"PartitionKey":["pk"],"Projection":"ALL",
       "Accesses":600,"Keys":{"1":200,"2":200,"3":200}}]}
      """;

  private static byte[] report(String patterns) throws IOException {
    String traffic = "{\"Patterns\":[%s],\"Tables\":[%s]}".formatted(patterns, TABLE);
    Trials late =
        new Trials(
            (_, _) ->
                _ -> {
                  throw new AssertionError("read a table without time");
                },
            _ -> {
              throw new AssertionError("copied a table without time");
            },
            1 << 30,
            Clock.SYSTEM,
            Clock.SYSTEM.monotonicNanos());
    return JSON.writeValueAsBytes(
        Report.of(JsonRecord.parse(Traffic.class, traffic), 1, late, List.of(), false).toTree());
  }

  private static String advise(int exitCode, String patterns, String option) throws Exception {
    byte[] report = report(patterns);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, report.length);
          exchange.getResponseBody().write(report);
          exchange.close();
        });
    server.start();
    try {
      String endpoint = "--endpoint=http://127.0.0.1:" + server.getAddress().getPort();
      CommandRun run = CommandRun.of("advise", endpoint, option);
      assertEquals(exitCode, run.exitCode(), run.toString());
      return run.toString();
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aFindingStaysAndSaysWhyItWasNotTried() throws Exception {
    for (String option : new String[] {"--rate=1", "--markdown"}) {
      String output = advise(0, GET + "," + SCAN, option);
      assertTrue(output.contains("Not tried: the 30 seconds for trials were used up."), output);
      assertTrue(output.contains("Remedies not tried: 1. Checks not made: 1."), output);
    }
    advise(3, GET + "," + SCAN, "--fail-on=scan");
  }

  @Test
  void aCheckWithoutTimeDoesNotPass() throws Exception {
    String output = advise(0, GET, "--fail-on=scan");
    assertTrue(output.contains("Checks not made: 1."), output);
    assertFalse(output.contains("No advice"), output);
    output = advise(1, GET, "--fail-on=hot-key");
    assertTrue(output.contains("no time to check hot-key for late"), output);
  }
}
