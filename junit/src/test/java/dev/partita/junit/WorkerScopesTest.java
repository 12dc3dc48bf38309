package dev.partita.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.junit.PartitaWorker.Reset;
import dev.partita.junit.TestControls.Failure;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.parallel.ResourceLock;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;

/** A suite that creates its tables in code. Each is named after the place that creates it. */
@ResourceLock("dev.partita.junit.worker")
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class WorkerScopesTest {
  /** Gives these classes a database that no other test shares. */
  private static final String OWN = "--account-id=000000000007";

  @BeforeAll
  static void useUnbundledServer() {
    ServerClassPath.use();
  }

  abstract static class Base {
    static final DynamoDbClient CLIENT = LoopbackOnly.build(DynamoDbClient.builder());

    static {
      create("static");
    }

    static void create(String name) {
      CLIENT.createTable(table ->
          table
              .tableName(name)
              .billingMode(BillingMode.PAY_PER_REQUEST)
              .attributeDefinitions(
                  AttributeDefinition.builder()
                      .attributeName("id")
                      .attributeType(ScalarAttributeType.S)
                      .build())
              .keySchema(
                  KeySchemaElement.builder().attributeName("id").keyType(KeyType.HASH).build()));
    }

    static void expect(String... tables) {
      assertEquals(List.of(tables), CLIENT.listTables().tableNames());
    }
  }

  @Nested
  @Order(1)
  @PartitaWorker(options = OWN)
  class EachTest extends Base {
    EachTest() {
      create("constructor");
    }

    @BeforeAll
    static void setUp(DynamoDbClient injected) {
      assertEquals(List.of("static"), injected.listTables().tableNames());
      create("all");
    }

    @RepeatedTest(2)
    void keepsTheSetUp(Partita partita) {
      assertEquals(List.of(), partita.requests().all());
      expect("all", "constructor", "static");
      create("test");
    }

    abstract static class Inner {
      @RepeatedTest(2)
      void keepsBothSetUps() {
        expect("all", "constructor", "nested", "static");
        create("test");
      }
    }

    @Nested
    class WithStaticSetUp extends Inner {
      @BeforeAll
      static void setUpNested() {
        create("nested");
      }
    }

    @Nested
    @TestInstance(Lifecycle.PER_CLASS)
    class WithOneInstance extends Inner {
      WithOneInstance() {
        create("nested");
      }
    }
  }

  @Nested
  @Order(2)
  @PartitaWorker(options = OWN, reset = Reset.EACH_CLASS)
  class EachClass extends Base {
    @BeforeAll
    static void setUp() {
      expect("static");
      String message =
          assertThrows(ResourceNotFoundException.class, () -> CLIENT.scan(s -> s.tableName("all")))
              .getMessage();
      assertTrue(message.contains("a reset of the account removed table all"), message);
      create("all");
    }

    @RepeatedTest(2)
    void sharesDataButNotControls(RepetitionInfo repetition, TestControls controls) {
      if (repetition.getCurrentRepetition() == 1) {
        create("test");
      }
      expect("all", "static", "test");
      assertEquals(0, CLIENT.scan(scan -> scan.tableName("test")).count());
      controls.fail("test", Failure.ERROR_BEFORE, 100);
    }
  }

  @Nested
  @Order(3)
  @PartitaWorker(options = OWN, reset = Reset.NEVER)
  class Never extends Base {
    @Test
    void continuesWithTheDataOfEarlierClasses() {
      expect("all", "static", "test");
    }
  }

  @Nested
  @Order(4)
  @PartitaWorker(options = OWN)
  class Last extends Base {
    @Test
    void theStatesOfFinishedClassesAreDropped(Partita partita) {
      expect("static");
      String accounts = AdminApi.send(partita.endpoint(), "GET", "accounts", "to list");
      // The initial data, the static set-up, and this class's.
      assertEquals(3, accounts.split("\"09[0-9]{10}\"", -1).length - 1, accounts);
    }
  }
}
