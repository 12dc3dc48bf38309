package dev.partita.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** A whole run of JUnit, because it has a disabled and a failed test. */
@Tag("slow")
class WorkerRunTest {
  @PartitaWorker(init = "src/test/resources/orders")
  @TestMethodOrder(MethodOrderer.MethodName.class)
  static class WritesInItsConstructor {
    private static int instances;

    WritesInItsConstructor(DynamoDbClient client) {
      Map<String, AttributeValue> item = Map.of("id", AttributeValue.fromS("new-" + ++instances));
      client.putItem(put -> put.tableName("Orders").item(item));
      assertEquals(2, client.scan(scan -> scan.tableName("Orders")).count());
      if (instances == 2) {
        throw new IllegalStateException("planned");
      }
    }

    @Test
    @Disabled("JUnit constructs its instance all the same")
    void first() {}

    @Test
    void second() {}

    @Test
    void third() {
      assertEquals(3, instances);
    }
  }

  @Test
  void theDataOfAnInstanceEndsEvenIfItsTestDoesNotRun() throws Exception {
    ServerClassPath.use();
    AdviceReportTest.Run run = AdviceReportTest.run("false", WritesInItsConstructor.class);
    assertEquals(List.of(1L, 1L), List.of(run.passed(), run.failures()), run.output());
  }
}
