package dev.partita.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.junit.TestControls.Failure;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.TransactionConflictException;

class PartitaWorkerTest {
  @BeforeAll
  static void useUnbundledServer() {
    ServerClassPath.use();
  }

  /** Application code, which keeps its first client. */
  private static final class Application {
    static final DynamoDbClient CLIENT = LoopbackOnly.build(DynamoDbClient.builder());

    static void put(String id) {
      CLIENT.putItem(put -> put.tableName("Orders").item(Map.of("id", AttributeValue.fromS(id))));
    }
  }

  @Nested
  @PartitaWorker(init = "src/test/resources/orders")
  class WithTables {
    static final int AT_INITIALIZATION = count();

    private static int count() {
      return Application.CLIENT.scan(scan -> scan.tableName("Orders")).count();
    }

    @RepeatedTest(3)
    void eachTestBeginsWithTheFixtures(Partita partita, TestControls controls) {
      assertEquals(List.of(), partita.requests().all());
      Application.put("o-2");
      assertEquals(List.of(1, 2), List.of(AT_INITIALIZATION, count()));
      assertEquals(1, partita.requests().scans().size());
      controls.fail("Orders", Failure.CONFLICT, 100);
      assertThrows(TransactionConflictException.class, () -> Application.put("o-3"));
    }

    @Test
    void anotherKeyThatNoHookSeesIsReportedOnce(Partita partita) throws Exception {
      HttpRequest stray =
          HttpRequest.newBuilder(partita.endpoint())
              .header("X-Amz-Target", "DynamoDB_20120810.Scan")
              .header("Content-Type", "application/x-amz-json-1.0")
              .header(
                  "Authorization",
                  "AWS4-HMAC-SHA256 Credential=testing/20270101/us-east-1/dynamodb/aws4_request,"
                      + " SignedHeaders=host, Signature=0")
              .header("X-Amz-Date", "20270101T000000Z")
              .POST(BodyPublishers.ofString("{\"TableName\": \"Orders\"}"))
              .build();
      HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
      String response = client.send(stray, BodyHandlers.ofString()).body();
      assertTrue(response.contains("o-1"), response);
      String message =
          assertThrows(IllegalStateException.class, () -> WorkerServer.checkKeys(partita))
              .getMessage();
      assertTrue(message.contains("Scan on Orders without the worker's access key"), message);
    }
  }

  @Nested
  @PartitaWorker
  @TestInstance(Lifecycle.PER_CLASS)
  class WithOtherSettings {
    private final List<String> atConstruction = Application.CLIENT.listTables().tableNames();

    @Test
    void theSameClientSeesTheOtherDatabase(DynamoDbClient injected) {
      assertEquals(List.of(), atConstruction);
      assertEquals(List.of(), injected.listTables().tableNames());
    }
  }
}
