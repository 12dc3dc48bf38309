package dev.partita.conformance;

import static dev.partita.conformance.Values.item;
import static dev.partita.conformance.Values.number;
import static dev.partita.conformance.Values.string;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.ScanResponse;

/**
 * Filters on attributes that an index does not contain: a query refuses them, a scan matches
 * nothing.
 *
 * <p>Source: responses of AWS, October 2026.
 */
@ExtendWith(SharedServer.class)
class IndexFiltersTest {
  private static final String CREATE =
      "{'TableName':'@T','BillingMode':'PAY_PER_REQUEST',"
          + "'KeySchema':[{'AttributeName':'p','KeyType':'HASH'},"
          + "{'AttributeName':'s','KeyType':'RANGE'}],"
          + "'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'},"
          + "{'AttributeName':'s','AttributeType':'N'},{'AttributeName':'l','AttributeType':'N'}],"
          + "'LocalSecondaryIndexes':[{'IndexName':'byL','KeySchema':["
          + "{'AttributeName':'p','KeyType':'HASH'},{'AttributeName':'l','KeyType':'RANGE'}],"
          + "'Projection':{'ProjectionType':'INCLUDE','NonKeyAttributes':['held']}}],"
          + "'GlobalSecondaryIndexes':[{'IndexName':'byS','KeySchema':["
          + "{'AttributeName':'s','KeyType':'HASH'}],"
          + "'Projection':{'ProjectionType':'KEYS_ONLY'}}]}";

  private final Server server;
  private final DynamoDbClient client;

  IndexFiltersTest(Server server) {
    this.server = server;
    this.client = server.sdk();
  }

  @Test
  void filtersSeeWhatTheIndexHolds() {
    String table = Tables.name();
    Refusals refusals = new Refusals(server.raw(), table).sent("CreateTable", CREATE);
    Tables.awaitActive(client, table);
    client.putItem(r ->
        r.tableName(table)
            .item(
                item(
                    "p",
                    string("k"),
                    "s",
                    number(1),
                    "l",
                    number(1),
                    "held",
                    number(1),
                    "unheld",
                    number(1))));
    String local =
        "{'TableName':'@T','IndexName':'byL','KeyConditionExpression':'p = :p','FilterExpression':"
            + "'%s = :n','ExpressionAttributeValues':{':p':{'S':'k'},':n':{'N':'1'}}%s}";
    String missing =
        "One or more parameter values were invalid: Secondary index %s does not project one or more"
            + " filter attributes: [unheld]";
    refusals
        .sent("Query", local.formatted("held", ""))
        .invalid("Query", local.formatted("unheld", ""), missing.formatted("byL"))
        .invalid(
            "Query",
            local.formatted("unheld", ",'Select':'ALL_ATTRIBUTES'"),
            missing.formatted("byL"))
        .invalid(
            "Query",
            "{'TableName':'@T','IndexName':'byS','KeyConditionExpression':'s = :n',"
                + "'FilterExpression':'unheld = :n','ExpressionAttributeValues':{':n':{'N':'1'}}}",
            missing.formatted("byS"))
        .verify();
    ScanResponse scanned =
        client.scan(
            r -> r.tableName(table).indexName("byL").filterExpression("attribute_exists(unheld)"));
    assertEquals(0, scanned.count());
    assertEquals(1, scanned.scannedCount());
  }
}
