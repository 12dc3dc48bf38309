package dev.partita.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.regions.Region;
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

  static final class Never implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      return ConditionEvaluationResult.disabled("its template is missing");
    }
  }

  @PartitaWorker(template = "missing.yaml")
  @ExtendWith(Never.class)
  static class DisabledByALaterCondition {
    @Test
    void isSkipped() {
      throw new AssertionError("the class is disabled");
    }
  }

  @Test
  void aDisabledClassNeitherStartsNorRedirects() throws Exception {
    ServerClassPath.use();
    AdviceReportTest.Run run = AdviceReportTest.run("false", DisabledByALaterCondition.class);
    assertEquals(List.of(0L, 0L), List.of(run.passed(), run.failures()), run.output());
    DynamoDbClient client =
        LoopbackOnly.build(
            DynamoDbClient.builder()
                .endpointOverride(URI.create("http://localhost:1"))
                .region(Region.EU_WEST_1)
                .credentialsProvider(AnonymousCredentialsProvider.create()));
    assertEquals(
        "the client would call localhost",
        assertThrows(AssertionError.class, client::listTables).getMessage());
  }
}
