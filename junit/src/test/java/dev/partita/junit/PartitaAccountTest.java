package dev.partita.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.junit.TestControls.Failure;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.TransactionConflictException;

class PartitaAccountTest {
  private static final String INIT = "src/test/resources/orders";

  @BeforeAll
  static void useUnbundledServer() {
    ServerClassPath.use();
  }

  private static void put(DynamoDbClient client, String id) {
    client.putItem(put -> put.tableName("Orders").item(Map.of("id", AttributeValue.fromS(id))));
  }

  private static int count(DynamoDbClient client) {
    return client.scan(scan -> scan.tableName("Orders")).count();
  }

  private static String accounts(Partita partita) {
    return AdminApi.send(partita.endpoint(), "GET", "accounts", "the list");
  }

  @Nested
  @PartitaAccount(init = INIT)
  class Annotated {
    private static final Set<String> EARLIER = new HashSet<>();

    @RepeatedTest(3)
    void eachTestHasANewFork(DynamoDbClient client, Partita partita, TestControls controls) {
      EARLIER.forEach(id -> assertFalse(accounts(partita).contains(id)));
      assertTrue(EARLIER.add(partita.accessKeyId()));
      assertEquals(1, count(client));
      put(client, "o-2");
      assertEquals(0, controls.heldTransactions());
      controls.fail("Orders", Failure.CONFLICT, 100);
      assertThrows(TransactionConflictException.class, () -> put(client, "o-3"));
    }

    @Test
    @PartitaAccount(init = INIT, options = "--inspect")
    void aTestSeesItsRequests(DynamoDbClient client, Partita partita) {
      Requests requests = partita.requests();
      put(client, "o-2");
      assertEquals(List.of(), requests.scans());
      assertEquals(1, requests.writeUnits());
      requests.clear();
      String statement = "SELECT * FROM Orders WHERE x = '\"Time\" : 1, \\ \n\0$1'";
      client.executeStatement(request -> request.statement(statement));
      assertEquals(
          List.of(
              new Requests.Request(
                  "ExecuteStatement", "Orders", "", statement, true, 2, 0, 2, 0, null)),
          requests.all());
    }

    @Test
    @PartitaTest
    void theNearestAnnotationApplies(DynamoDbClient client, Partita partita) {
      assertEquals(List.of(), client.listTables().tableNames());
      assertThrows(IllegalArgumentException.class, () -> accounts(partita));
    }
  }

  @Test
  @Tag("slow")
  void forksShareOneProcessWhichIsReplacedIfItDies() throws Exception {
    AccountServers servers = new AccountServers(ServerCommand::create);
    List<String> options = List.of("--init", INIT);
    Set<ProcessHandle> others = children(Set.of());
    try (AccountServers.Fork first = servers.fork(options);
        AccountServers.Fork second = servers.fork(options);
        DynamoDbClient one = client(first);
        DynamoDbClient two = client(second)) {
      assertEquals(first.partita().endpoint(), second.partita().endpoint());
      assertNotEquals(first.partita().accessKeyId(), second.partita().accessKeyId());
      put(one, "o-2");
      assertEquals(List.of(2, 1), List.of(count(one), count(two)));
    }
    assertEquals(1, children(others).size());
    stop(children(others));
    try (AccountServers.Fork next = servers.fork(options);
        DynamoDbClient client = client(next)) {
      assertEquals(1, count(client));
    }
    stop(children(others));
  }

  private static DynamoDbClient client(AccountServers.Fork fork) {
    return (DynamoDbClient) SdkClients.create(DynamoDbClient.class, fork.partita());
  }

  private static Set<ProcessHandle> children(Set<ProcessHandle> except) {
    return ProcessHandle.current()
        .children()
        .filter(child -> !except.contains(child))
        .collect(Collectors.toSet());
  }

  private static void stop(Set<ProcessHandle> processes) {
    processes.forEach(ProcessHandle::destroy);
    processes.forEach(process -> process.onExit().join());
  }
}
