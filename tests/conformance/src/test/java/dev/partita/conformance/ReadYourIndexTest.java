package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/** On a single node, a write returns when the table's global indexes contain it. */
@ExtendWith(SharedServer.class)
class ReadYourIndexTest {
  private static final int ROUNDS = 30;

  private final DynamoDbClient client;
  private final String table;

  ReadYourIndexTest(Server server) {
    this.client = server.sdk();
    this.table = Tables.withGlobalIndex(client);
  }

  private static Map<String, AttributeValue> item(String key, String group) {
    return Values.item("p", Values.string(key), "g", Values.string(group));
  }

  private List<String> found(String group) {
    return Tables.foundByG(client, table, group);
  }

  @Test
  void everyKindOfWriteIsInTheIndexWhenItIsAnswered() {
    for (int round = 0; round < ROUNDS; round++) {
      String key = "k" + round;
      client.putItem(r -> r.tableName(table).item(item(key, "put")));
      assertEquals(List.of(key), found("put"));
      client.updateItem(r ->
          r.tableName(table)
              .key(Values.item("p", Values.string(key)))
              .updateExpression("SET g = :g")
              .expressionAttributeValues(Map.of(":g", Values.string("updated"))));
      assertEquals(List.of(), found("put"));
      assertEquals(List.of(key), found("updated"));
      client.transactWriteItems(r ->
          r.transactItems(
              TransactWriteItem.builder()
                  .put(put -> put.tableName(table).item(item(key, "transacted")))
                  .build()));
      assertEquals(List.of(key), found("transacted"));
      client.executeStatement(
          r -> r.statement("UPDATE \"" + table + "\" SET g = 'said' WHERE p = '" + key + "'"));
      assertEquals(List.of(key), found("said"));
      client.batchWriteItem(r ->
          r.requestItems(
              Map.of(
                  table,
                  List.of(
                      WriteRequest.builder()
                          .putRequest(put -> put.item(item(key, "batched")))
                          .build()))));
      assertEquals(List.of(key), found("batched"));
      client.deleteItem(r -> r.tableName(table).key(Values.item("p", Values.string(key))));
      assertEquals(List.of(), found("batched"));
    }
  }
}
