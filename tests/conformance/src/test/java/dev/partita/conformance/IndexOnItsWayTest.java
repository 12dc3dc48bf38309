package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.GlobalSecondaryIndexDescription;
import software.amazon.awssdk.services.dynamodb.model.IndexStatus;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;

/**
 * Tests what clients see while existing items are added to a new index.
 *
 * <p>Source: responses of AWS, August to October 2026.
 */
@ExtendWith(SharedServer.class)
class IndexOnItsWayTest extends TestControlsFixture {
  IndexOnItsWayTest(SharedServer.OfGroups servers, Server plain) {
    super(1, servers, plain);
  }

  private static GlobalSecondaryIndexDescription added(TableDescription table) {
    return table.globalSecondaryIndexes().stream()
        .filter(index -> index.indexName().equals("byX2"))
        .findFirst()
        .orElseThrow();
  }

  private TableDescription describe(String table) {
    return client.describeTable(r -> r.tableName(table)).table();
  }

  private String metrics() {
    return admin.get("metrics").text();
  }

  private static void assertRefused(String type, String message, Executable request) {
    DynamoDbException refused = assertThrows(DynamoDbException.class, request);
    assertEquals(type, refused.awsErrorDetails().errorCode());
    assertEquals(message, refused.awsErrorDetails().errorMessage());
  }

  @Test
  void anIndexThatIsBeingFilledCannotBeReadAndKeepsItsTable() {
    String table = indexed();
    put(table, "a", 1);
    admin.control("delay-indexes", "'TableName':'" + table + "','Delay':'hold'");
    RawClient.Answer updated =
        server
            .raw()
            .post(
                "UpdateTable",
                "{'TableName':'"
                    + table
                    + "','AttributeDefinitions':[{'AttributeName':'x','AttributeType':'N'}],"
                    + "'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'byX2','KeySchema':["
                    + "{'AttributeName':'x','KeyType':'HASH'}],"
                    + "'Projection':{'ProjectionType':'ALL'}}}]}");
    assertEquals(200, updated.status(), updated.text());
    Patience.await(
        "items are filled in", () -> Boolean.TRUE.equals(added(describe(table)).backfilling()));
    TableDescription description = describe(table);
    assertEquals(TableStatus.ACTIVE, description.tableStatus());
    assertEquals(IndexStatus.CREATING, added(description).indexStatus());
    assertNull(added(description).warmThroughput());
    assertRefused(
        "ValidationException",
        "Cannot read from backfilling global secondary index: byX2",
        () -> client.scan(r -> r.tableName(table).indexName("byX2")));
    assertRefused(
        "ResourceInUseException",
        "Attempt to change a resource which is still in use: Cannot delete table while indexes are"
            + " being created, updated, or deleted.",
        () -> client.deleteTable(r -> r.tableName(table)));
    String progress = "{table=\"" + table + "\",index=\"byX2\"} 1\n";
    Patience.await("it is known how far it is", () -> metrics().contains("done_items" + progress));
    assertTrue(metrics().contains("partita_backfill_items" + progress));
    admin.control("delay-indexes", "'TableName':'" + table + "','Delay':'release'");
    Patience.await(
        "the index is there", () -> added(describe(table)).indexStatus() == IndexStatus.ACTIVE);
    assertNull(added(describe(table)).backfilling());
    assertNotNull(added(describe(table)).warmThroughput());
    assertFalse(client.scan(r -> r.tableName(table).indexName("byX2")).items().isEmpty());
    assertFalse(metrics().contains(progress));
    client.deleteTable(r -> r.tableName(table));
  }
}
