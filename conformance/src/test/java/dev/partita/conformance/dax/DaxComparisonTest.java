package dev.partita.conformance.dax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.RawClient;
import dev.partita.conformance.SdkClients;
import dev.partita.conformance.Seeds;
import dev.partita.conformance.ServerProcess;
import dev.partita.testing.generator.GeneratedOperation;
import dev.partita.testing.generator.OperationGenerator;
import dev.partita.testing.generator.RequestPrinter;
import dev.partita.testing.generator.Universe;
import dev.partita.testing.reference.Json;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;
import software.amazon.awssdk.services.dynamodb.model.ScanRequest;
import software.amazon.awssdk.services.dynamodb.model.ScanResponse;
import software.amazon.awssdk.services.dynamodb.model.TransactionCanceledException;

/**
 * Sends random operations through AWS's DAX client to one set of tables, and over HTTP to another.
 * All writes of the first set pass the item cache and the query cache is off, so only the capacity
 * of cacheable reads may differ. {@code -Dpartita.dax.operations=N} sets their number.
 */
@Tag("slow")
class DaxComparisonTest {
  private static final int OPERATIONS = Integer.getInteger("partita.dax.operations", 2000);
  private static final int PAGES_MAX = 3;
  private static final int DIFFERENCES_MAX = 10;
  private static final String VIA_DAX = "viadax";
  private static final String VIA_HTTP = "viaweb";
  private static final Pattern DATA_OPERATION = Pattern.compile(".*Items?|Query|Scan");

  /** The client turns these into expressions, with its own rules and messages. */
  private static final Pattern LEGACY =
      Pattern.compile("\"(Expected|AttributeUpdates|AttributesToGet|KeyConditions|\\w+Filter)\":");

  private final List<String> differences = new ArrayList<>();
  private int compared;
  private int failed;
  private int refusedByClient;

  /**
   * What a call returned.
   *
   * @param text comparable; null if the client refused the request without sending it
   * @param response null for an error
   */
  private record Outcome(String text, Object response) {}

  @Test
  void randomOperationsHaveEqualResults(@TempDir Path directory) throws Exception {
    OperationGenerator generator =
        new OperationGenerator(new Universe(VIA_DAX), Seeds.next("DaxComparisonTest"));
    try (ServerProcess server = ServerProcess.start(directory.resolve("data"), "--in-memory");
        ServerProcess tier = DaxProcesses.tier(server, 0, "--query-ttl=0");
        DynamoDbClient http = SdkClients.of(server.address());
        DynamoDbClient dax = DaxProcesses.client(tier.address(), 0)) {
      createTables(generator, server, http);
      while (compared < OPERATIONS && differences.size() < DIFFERENCES_MAX) {
        compare(generator.next(), dax, http);
      }
      for (GeneratedOperation inspection : generator.inspections()) {
        compare(inspection, dax, http);
      }
    }
    String counts =
        "%d compared, %d of them errors; %d refused by the client"
            .formatted(compared, failed, refusedByClient);
    System.out.println("DaxComparisonTest: " + counts);
    assertEquals("", String.join("\n", differences));
    assertTrue(failed < compared / 2 && refusedByClient < compared / 10, counts);
  }

  private static void createTables(
      OperationGenerator generator, ServerProcess server, DynamoDbClient http) {
    try (RawClient raw = new RawClient(server.address())) {
      for (GeneratedOperation table : generator.tables()) {
        String body = RequestPrinter.print(table).print();
        assertEquals(200, raw.post("CreateTable", body).status());
        assertEquals(200, raw.post("CreateTable", body.replace(VIA_DAX, VIA_HTTP)).status());
      }
    }
    http.listTables().tableNames().forEach(name -> DaxProcesses.awaitActive(http, name));
  }

  private void compare(GeneratedOperation generated, DynamoDbClient dax, DynamoDbClient http)
      throws ReflectiveOperationException {
    String name = generated.operation().name();
    String body = RequestPrinter.print(generated).print();
    if (!DATA_OPERATION.matcher(name).matches() || LEGACY.matcher(body).find()) {
      return;
    }
    // The client drops attributes that do not belong in a key, which makes the request valid.
    if (body.contains("{\"S\":\"extra\"}")) {
      return;
    }
    body = body.replace("\"ClientRequestToken\":\"", "\"ClientRequestToken\":\"" + VIA_DAX);
    boolean mayHit =
        name.equals("BatchGetItem")
            || (name.equals("GetItem") && !body.contains("\"ConsistentRead\":true"));
    Object viaDax = request(name, body);
    Object viaHttp = request(name, body.replace(VIA_DAX, VIA_HTTP));
    for (int page = 0; page < PAGES_MAX && viaDax != null && viaHttp != null; page++) {
      Outcome actual = call(dax, name, viaDax, mayHit);
      if (actual.text == null) {
        refusedByClient++;
        return;
      }
      Outcome expected = call(http, name, viaHttp, mayHit);
      compared++;
      failed += expected.response == null ? 1 : 0;
      String wanted = String.valueOf(expected.text).replace(VIA_HTTP, VIA_DAX);
      // The client asks for the key schema first, so a missing table hides other errors.
      boolean bothMissTable = body.contains("-unknown\"") && expected.response == null;
      if (!wanted.equals(actual.text) && !(bothMissTable && actual.response == null)) {
        int at = Math.max(0, Arrays.mismatch(wanted.toCharArray(), actual.text.toCharArray()) - 80);
        differences.add(
            "%s %.2000s\n  HTTP: %.300s\n  DAX:  %.300s"
                .formatted(name, body, wanted.substring(at), actual.text.substring(at)));
      }
      viaDax = nextPage(viaDax, actual.response);
      viaHttp = nextPage(viaHttp, expected.response);
    }
  }

  private static Object request(String name, String body) throws ReflectiveOperationException {
    Class<?> type = Class.forName(QueryRequest.class.getPackageName() + "." + name + "Request");
    return SdkJson.build((SdkPojo) type.getMethod("builder").invoke(null), Json.parse(body));
  }

  private static Object nextPage(Object request, Object response) {
    if (response instanceof QueryResponse page && page.hasLastEvaluatedKey()) {
      return ((QueryRequest) request)
          .toBuilder().exclusiveStartKey(page.lastEvaluatedKey()).build();
    }
    if (response instanceof ScanResponse page && page.hasLastEvaluatedKey()) {
      return ((ScanRequest) request).toBuilder().exclusiveStartKey(page.lastEvaluatedKey()).build();
    }
    return null;
  }

  private static Outcome call(DynamoDbClient client, String name, Object request, boolean mayHit)
      throws ReflectiveOperationException {
    String method = Character.toLowerCase(name.charAt(0)) + name.substring(1);
    try {
      Object response =
          DynamoDbClient.class.getMethod(method, request.getClass()).invoke(client, request);
      Map<String, Object> tree = SdkJson.tree((SdkPojo) response);
      tree.values().removeIf(member -> member.equals(Map.of()) || member.equals(List.of()));
      if (mayHit) {
        tree.remove("ConsumedCapacity");
      }
      return new Outcome(tree.toString(), response);
    } catch (InvocationTargetException e) {
      return new Outcome(describe(e.getCause()), null);
    }
  }

  private static String describe(Throwable failure) {
    if (failure instanceof AwsServiceException error && error.awsErrorDetails() != null) {
      if (error.statusCode() < 0) {
        return null;
      }
      Object reasons =
          error instanceof TransactionCanceledException
              ? SdkJson.tree(error).get("CancellationReasons")
              : "";
      // The client puts the code sequence before some messages.
      String message = error.awsErrorDetails().errorMessage().replaceFirst("^\\[[\\d.]+] ", "");
      String type = error.getClass().getSimpleName() + " " + error.awsErrorDetails().errorCode();
      return type + " " + error.statusCode() + " " + message + " " + reasons;
    }
    // The client fails this way on a binary key attribute with a value of another type.
    boolean isKeyOfWrongType =
        failure instanceof NullPointerException
            && String.valueOf(failure.getMessage()).contains("SdkBytes.asByteBuffer");
    if (isKeyOfWrongType) {
      return null;
    }
    return failure.getCause() == null ? failure.toString() : describe(failure.getCause());
  }
}
