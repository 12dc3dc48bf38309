package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.Record;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/**
 * Rebuilds a table from its stream alone. The stream must contain old and new images from the first
 * write on.
 */
public final class StreamReplay {
  private final Map<Map<String, AttributeValue>, Map<String, AttributeValue>> items =
      new HashMap<>();

  private StreamReplay() {}

  /**
   * Checks that each record continues the previous one of its item, and that the last records match
   * the items of the table. Nothing may write to the table meanwhile.
   */
  public static void check(URI address, DynamoDbClient client, String table, String context) {
    StreamReplay replay = new StreamReplay();
    TableDescription description = client.describeTable(r -> r.tableName(table)).table();
    String arn = description.latestStreamArn();
    try (DynamoDbStreamsClient streams = SdkClients.streams(address, client)) {
      new StreamReader(streams, arn).next().forEach(record -> replay.follow(record, context));
    }
    Map<Map<String, AttributeValue>, Map<String, AttributeValue>> stored = new HashMap<>();
    client
        .scanPaginator(r -> r.tableName(table).consistentRead(true))
        .items()
        .forEach(item -> stored.put(key(description, item), item));
    assertEquals(stored, replay.items, () -> "the stream does not lead to the table, " + context);
  }

  private static Map<String, AttributeValue> key(
      TableDescription table, Map<String, AttributeValue> item) {
    Map<String, AttributeValue> key = new HashMap<>();
    table
        .keySchema()
        .forEach(part -> key.put(part.attributeName(), item.get(part.attributeName())));
    return key;
  }

  private void follow(Record record, String context) {
    Map<String, AttributeValue> key = record.dynamodb().keys();
    Map<String, AttributeValue> before =
        record.dynamodb().hasOldImage() ? record.dynamodb().oldImage() : null;
    assertEquals(items.get(key), before, () -> "a change is missing or twice, " + context);
    if (record.dynamodb().hasNewImage()) {
      items.put(key, record.dynamodb().newImage());
    } else {
      items.remove(key);
    }
  }
}
