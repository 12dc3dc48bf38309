package dev.partita.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Needs python3 for the stream handler. */
@Tag("slow")
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class WorkerTemplateTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @BeforeAll
  static void useUnbundledServer() {
    ServerClassPath.use();
  }

  private static void put(DynamoDbClient client, String id) {
    String table = System.getProperty("ORDERS_TABLE");
    client.putItem(put -> put.tableName(table).item(Map.of("id", AttributeValue.fromS(id))));
  }

  @Nested
  @Order(1)
  @PartitaWorker(
      template = "src/test/resources/template/template.yaml",
      options = {"--parameter", "Stage=test"},
      triggers = true)
  class WithATemplate {
    @BeforeAll
    static void setUp(DynamoDbClient client) {
      put(client, "fixture");
    }

    @Test
    void variablesAreSystemProperties(DynamoDbClient client, Partita partita) {
      assertEquals(
          client.describeTable(table -> table.tableName("test-orders")).table().tableArn(),
          System.getProperty("ORDERS_ARN"));
      assertEquals("Grüße, \"a\": \\b", System.getProperty("GREETING"));
      assertEquals(partita.accessKeyId(), System.getProperty("AWS_ACCESS_KEY_ID"));
      assertNull(System.getProperty("DISPUTED"));
    }

    @RepeatedTest(2)
    void handlersGetOnlyTheChangesOfTheTest(DynamoDbClient client, Partita partita)
        throws InterruptedException {
      put(client, "good");
      assertEquals(1, partita.waitForTriggers(PATIENCE));
      put(client, "bad");
      String message =
          assertThrows(IllegalStateException.class, () -> partita.waitForTriggers(PATIENCE))
              .getMessage();
      assertTrue(message.contains("OnOrder"), message);
    }
  }

  @Nested
  @Order(2)
  @PartitaWorker
  class WithoutOne {
    @Test
    void variablesAndHandlersAreGone(Partita partita) {
      assertNull(System.getProperty("ORDERS_TABLE"));
      String message =
          assertThrows(IllegalStateException.class, partita::waitForTriggers).getMessage();
      assertTrue(message.contains("no triggers run"), message);
    }
  }
}
