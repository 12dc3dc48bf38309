package dev.partita.conformance.dax;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.client.ApiAnswer;
import dev.partita.client.ApiClient;
import dev.partita.client.Endpoint;
import dev.partita.client.Service;
import dev.partita.conformance.Patience;
import dev.partita.conformance.Seeds;
import dev.partita.conformance.ServerProcess;
import dev.partita.testing.FreePorts;
import dev.partita.testing.generator.GeneratedOperation;
import dev.partita.testing.generator.OperationGenerator;
import dev.partita.testing.generator.RequestPrinter;
import dev.partita.testing.generator.Universe;
import dev.partita.testing.reference.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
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
 *
 * <p>A long run is divided among concurrent sequences, each with its own tables and seed, because
 * one sequence uses only one core. {@code _JAVA_OPTIONS=-XX:TieredStopAtLevel=4} in the environment
 * speeds it up further, in the server too. The first sequence uses a cache tier of its own, the
 * others the server's DAX port.
 */
@Tag("slow")
class DaxComparisonTest {
  private static final int OPERATIONS = Integer.getInteger("partita.dax.operations", 2000);
  private static final int SEQUENCES = Math.clamp(OPERATIONS / 2000, 1, 4);
  private static final int PROGRESS_INTERVAL = 10_000;
  private static final int PAGES_MAX = 3;
  private static final int DIFFERENCES_MAX = 10;
  private static final Pattern DATA_OPERATION = Pattern.compile(".*Items?|Query|Scan");

  /** The client turns these into expressions, with its own rules and messages. */
  private static final Pattern LEGACY =
      Pattern.compile("\"(Expected|AttributeUpdates|AttributesToGet|KeyConditions|\\w+Filter)\":");

  private final Queue<String> differences = new ConcurrentLinkedQueue<>();
  private final AtomicInteger compared = new AtomicInteger();
  private final AtomicInteger failed = new AtomicInteger();
  private final AtomicInteger refusedByClient = new AtomicInteger();

  /**
   * The two clients, each with the prefix of its tables and tokens. The SDK's HTTP client would
   * take more time than the server.
   */
  private record Sides(DynamoDbClient dax, String viaDax, ApiClient http, String viaHttp) {}

  /**
   * What a call returned.
   *
   * @param text comparable; null if the client refused the request without sending it
   * @param response null for an error; JSON for HTTP
   */
  private record Outcome(String text, Object response) {}

  @Test
  void randomOperationsHaveEqualResults(@TempDir Path directory) throws Exception {
    long seed = Seeds.next("DaxComparisonTest");
    int port = FreePorts.first(1);
    String[] options = {"--in-memory", "--dax", "--dax-port=" + port, "--dax-query-ttl=0"};
    try (ServerProcess server = ServerProcess.startPooled(directory.resolve("data"), options);
        ServerProcess tier = DaxProcesses.tier(server, 0, "--query-ttl=0");
        DynamoDbClient viaTier = DaxProcesses.client(tier.address(), 0);
        DynamoDbClient viaNode = DaxProcesses.client(URI.create("dax://127.0.0.1:" + port), 0);
        ExecutorService threads = Executors.newFixedThreadPool(SEQUENCES)) {
      ApiClient http =
          new ApiClient(
              new Endpoint(server.address(), "us-east-1", Optional.empty()),
              Service.DYNAMODB,
              Patience.MAX);
      List<Callable<Void>> sequences = new ArrayList<>();
      for (int i = 0; i < SEQUENCES; i++) {
        Sides sides = new Sides(i == 0 ? viaTier : viaNode, "viadax" + i, http, "viaweb" + i);
        OperationGenerator generator = new OperationGenerator(new Universe(sides.viaDax), seed + i);
        createTables(generator, sides);
        sequences.add(() -> {
          run(generator, sides);
          return null;
        });
      }
      for (Future<Void> sequence : threads.invokeAll(sequences)) {
        sequence.get();
      }
    }
    String counts = counts();
    System.out.println("DaxComparisonTest: " + counts);
    assertEquals("", String.join("\n", differences));
    assertTrue(failed.get() < compared.get() / 2, counts);
    assertTrue(refusedByClient.get() < compared.get() / 10, counts);
  }

  private String counts() {
    return "%s compared, %s of them errors; %s refused by the client; %d differ"
        .formatted(compared, failed, refusedByClient, differences.size());
  }

  private static void createTables(OperationGenerator generator, Sides sides) throws IOException {
    List<String> created = new ArrayList<>();
    for (GeneratedOperation table : generator.tables()) {
      for (String prefix : List.of(sides.viaDax, sides.viaHttp)) {
        String body = RequestPrinter.print(table).print().replace(sides.viaDax, prefix);
        sides.http.call("CreateTable", body);
        created.add(((Json.ObjectOf) Json.parse(body)).text("TableName").orElseThrow());
      }
    }
    for (String name : created) {
      Json.ObjectOf request = Json.object("TableName", Json.text(name));
      Patience.await(
          name + " is active",
          () ->
              send(sides.http, "DescribeTable", request.print())
                  .text()
                  .contains("\"TableStatus\":\"ACTIVE\""));
    }
  }

  private void run(OperationGenerator generator, Sides sides) throws ReflectiveOperationException {
    int done = 0;
    while (done < Math.ceilDiv(OPERATIONS, SEQUENCES) && differences.size() < DIFFERENCES_MAX) {
      done += compare(generator.next(), sides);
    }
    for (GeneratedOperation inspection : generator.inspections()) {
      compare(inspection, sides);
    }
  }

  /** Returns the number of requests that were compared. */
  private int compare(GeneratedOperation generated, Sides sides)
      throws ReflectiveOperationException {
    String name = generated.operation().name();
    String body = RequestPrinter.print(generated).print();
    if (!DATA_OPERATION.matcher(name).matches() || LEGACY.matcher(body).find()) {
      return 0;
    }
    // The client drops attributes that do not belong in a key, which makes the request valid.
    if (body.contains("{\"S\":\"extra\"}")) {
      return 0;
    }
    body = body.replace("\"ClientRequestToken\":\"", "\"ClientRequestToken\":\"" + sides.viaDax);
    boolean mayHit =
        name.equals("BatchGetItem")
            || (name.equals("GetItem") && !body.contains("\"ConsistentRead\":true"));
    Object viaDax = model(name + "Request", Json.parse(body));
    Json.ObjectOf viaHttp = (Json.ObjectOf) Json.parse(body.replace(sides.viaDax, sides.viaHttp));
    int page = 0;
    while (page < PAGES_MAX && viaDax != null && viaHttp != null) {
      Outcome actual = call(sides.dax, name, viaDax, mayHit);
      if (actual.text == null || isKeyOfWrongType(actual, body)) {
        refusedByClient.incrementAndGet();
        break;
      }
      Outcome expected = call(sides.http, name, viaHttp.print(), mayHit);
      String wanted = String.valueOf(expected.text).replace(sides.viaHttp, sides.viaDax);
      // The client asks for the key schema first, so a missing table hides other errors.
      boolean bothMissTable = body.contains("-unknown\"") && expected.response == null;
      if (!wanted.equals(actual.text)
          && !(bothMissTable && actual.response == null)
          && !(expected.response == null && failsInAnotherOrder(sides, name, viaHttp, actual))) {
        int at = Math.max(0, Arrays.mismatch(wanted.toCharArray(), actual.text.toCharArray()) - 80);
        differences.add(
            "%s %.2000s\n  HTTP: %.300s\n  DAX:  %.300s"
                .formatted(name, body, wanted.substring(at), actual.text.substring(at)));
      }
      page++;
      if (compared.incrementAndGet() % PROGRESS_INTERVAL == 0) {
        System.out.println("DaxComparisonTest: " + counts());
      }
      failed.addAndGet(expected.response == null ? 1 : 0);
      viaDax = nextPage(viaDax, actual.response);
      viaHttp = nextPage(viaHttp, (Json.ObjectOf) expected.response);
    }
    return page;
  }

  /**
   * Whether HTTP gives the same error for an invalid batch if another of its tables comes first.
   * The DAX client does not keep their order, and the first invalid table is reported.
   */
  private static boolean failsInAnotherOrder(
      Sides sides, String name, Json.ObjectOf request, Outcome actual)
      throws ReflectiveOperationException {
    if (actual.response != null
        || !(request.members().get("RequestItems") instanceof Json.ObjectOf tables)) {
      return false;
    }
    List<String> members = new ArrayList<>();
    tables
        .members()
        .forEach((table, of) -> members.add(Json.text(table).print() + ":" + of.print()));
    for (int rotation = 1; rotation < members.size(); rotation++) {
      Collections.rotate(members, 1);
      String body = request.print().replace(tables.print(), "{" + String.join(",", members) + "}");
      String error = call(sides.http, name, body, false).text;
      if (error.replace(sides.viaHttp, sides.viaDax).equals(actual.text)) {
        return true;
      }
    }
    return false;
  }

  /** The optimizing compiler drops the message by which {@link #describe} knows this failure. */
  private static boolean isKeyOfWrongType(Outcome actual, String body) {
    return actual.text.equals(NullPointerException.class.getName())
        && body.contains("{\"S\":\"wrong type\"}");
  }

  /** An object of a class of the SDK's model. */
  private static SdkPojo model(String className, Json json) throws ReflectiveOperationException {
    Class<?> type = Class.forName(QueryRequest.class.getPackageName() + "." + className);
    return (SdkPojo) SdkJson.build((SdkPojo) type.getMethod("builder").invoke(null), json);
  }

  private static Json.ObjectOf nextPage(Json.ObjectOf request, Json.ObjectOf response) {
    Json key = response == null ? null : response.members().get("LastEvaluatedKey");
    return key == null ? null : request.with("ExclusiveStartKey", key);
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
      return new Outcome(describe((SdkPojo) response, mayHit), response);
    } catch (InvocationTargetException e) {
      return new Outcome(describe(e.getCause()), null);
    }
  }

  private static Outcome call(ApiClient client, String name, String request, boolean mayHit)
      throws ReflectiveOperationException {
    ApiAnswer answer = send(client, name, request);
    Json.ObjectOf json = (Json.ObjectOf) Json.parse(answer.text());
    if (answer.ok()) {
      return new Outcome(describe(model(name + "Response", json), mayHit), json);
    }
    String code = answer.errorType();
    // The SDK has no class for ValidationException.
    String className = code.equals("ValidationException") ? "DynamoDbException" : code;
    String message = json.text("message").or(() -> json.text("Message")).orElseThrow();
    AwsServiceException error =
        ((AwsServiceException) model(className, json))
            .toBuilder()
                .statusCode(answer.status())
                .awsErrorDetails(
                    AwsErrorDetails.builder().errorCode(code).errorMessage(message).build())
                .build();
    return new Outcome(describe(error), null);
  }

  private static ApiAnswer send(ApiClient client, String name, String request) {
    try {
      return client.send(name, request);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String describe(SdkPojo response, boolean mayHit) {
    Map<String, Object> tree = SdkJson.tree(response);
    tree.values().removeIf(member -> member.equals(Map.of()) || member.equals(List.of()));
    if (mayHit) {
      tree.remove("ConsumedCapacity");
    }
    return tree.toString();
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
