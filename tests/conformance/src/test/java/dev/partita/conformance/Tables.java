package dev.partita.conformance;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.CreateTableRequest;
import software.amazon.awssdk.services.dynamodb.model.GlobalSecondaryIndex;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ProjectionType;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;

/** Creates tables with unique names. */
final class Tables {
  private Tables() {}

  static String name() {
    return "t-" + UUID.randomUUID();
  }

  /** An on-demand table with the partition key p, a string. */
  static String withPartitionKey(DynamoDbClient client) {
    return create(client, ScalarAttributeType.S);
  }

  /** An on-demand table with the keys p, a string, and s, a number. */
  static String withSortKey(DynamoDbClient client) {
    return create(client, ScalarAttributeType.S, ScalarAttributeType.N);
  }

  /** An on-demand table with a key p, and perhaps s, of these types. */
  static String create(DynamoDbClient client, ScalarAttributeType... types) {
    String name = name();
    client.createTable(request(name, types).build());
    awaitActive(client, name);
    return name;
  }

  /** An on-demand table with the partition key p and a global index byG of the attribute g. */
  static String withGlobalIndex(DynamoDbClient client) {
    String name = name();
    client.createTable(
        request(name, ScalarAttributeType.S)
            .attributeDefinitions(definition("p"), definition("g"))
            .globalSecondaryIndexes(
                GlobalSecondaryIndex.builder()
                    .indexName("byG")
                    .keySchema(
                        KeySchemaElement.builder().attributeName("g").keyType(KeyType.HASH).build())
                    .projection(projection -> projection.projectionType(ProjectionType.ALL))
                    .build())
            .build());
    awaitActive(client, name);
    return name;
  }

  private static AttributeDefinition definition(String attribute) {
    return AttributeDefinition.builder()
        .attributeName(attribute)
        .attributeType(ScalarAttributeType.S)
        .build();
  }

  /** The values of p in the items that the index byG returns for this g. */
  static List<String> foundByG(DynamoDbClient client, String table, String group) {
    return client
        .query(r ->
            r.tableName(table)
                .indexName("byG")
                .keyConditionExpression("g = :g")
                .expressionAttributeValues(Map.of(":g", Values.string(group))))
        .items()
        .stream()
        .map(item -> Objects.requireNonNull(item.get("p")).s())
        .toList();
  }

  /** Waits until a table is ACTIVE. The SDK's own waiter checks only every 20 seconds. */
  static void awaitActive(DynamoDbClient client, String name) {
    Patience.await(
        name + " is ACTIVE",
        () ->
            client.describeTable(r -> r.tableName(name)).table().tableStatus()
                == TableStatus.ACTIVE);
  }

  /** Waits until a deleted table does not exist any more. */
  static void awaitGone(DynamoDbClient client, String name) {
    Patience.await(
        name + " is gone",
        () -> {
          try {
            client.describeTable(r -> r.tableName(name));
            return false;
          } catch (ResourceNotFoundException gone) {
            return true;
          }
        });
  }

  static CreateTableRequest.Builder request(String name, ScalarAttributeType... types) {
    List<KeySchemaElement> schema = new ArrayList<>();
    List<AttributeDefinition> definitions = new ArrayList<>();
    for (int i = 0; i < types.length; i++) {
      String attribute = i == 0 ? "p" : "s";
      schema.add(
          KeySchemaElement.builder()
              .attributeName(attribute)
              .keyType(i == 0 ? KeyType.HASH : KeyType.RANGE)
              .build());
      definitions.add(
          AttributeDefinition.builder().attributeName(attribute).attributeType(types[i]).build());
    }
    return CreateTableRequest.builder()
        .tableName(name)
        .billingMode(BillingMode.PAY_PER_REQUEST)
        .keySchema(schema)
        .attributeDefinitions(definitions);
  }
}
