package shop;

import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromN;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromS;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.Put;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;
import software.amazon.awssdk.services.dynamodb.model.TransactionCanceledException;
import software.amazon.awssdk.services.dynamodb.model.Update;

/** Products and orders in one table. */
@NullMarked
public final class Shop {
  private static final String TABLE = "Shop";

  /** A product as it was read; {@code version} grows with each change of its price. */
  public record Product(String id, int cents, int stock, int version) {}

  private final DynamoDbClient client;

  public Shop(DynamoDbClient client) {
    this.client = client;
  }

  /** Reads a product that exists. */
  public Product product(String id) {
    Map<String, AttributeValue> item =
        client.getItem(get -> get.tableName(TABLE).key(productKey(id)).consistentRead(true)).item();
    return new Product(id, number(item, "cents"), number(item, "stock"), number(item, "version"));
  }

  /** Sets the price unless it has changed since {@code read}: optimistic locking. */
  public boolean setPrice(Product read, int cents) {
    Map<String, AttributeValue> values =
        Map.of(":cents", fromN("" + cents), ":read", fromN("" + read.version()), ":one", fromN("1"));
    try {
      client.updateItem(update ->
          update
              .tableName(TABLE)
              .key(productKey(read.id()))
              .updateExpression("SET cents = :cents ADD version :one")
              .conditionExpression("version = :read")
              .expressionAttributeValues(values));
      return true;
    } catch (ConditionalCheckFailedException changed) {
      return false;
    }
  }

  /** Takes one item from stock and records the order, or does neither. */
  public boolean order(String customer, String orderId, String productId) {
    Update take =
        Update.builder()
            .tableName(TABLE)
            .key(productKey(productId))
            .updateExpression("SET stock = stock - :one")
            .conditionExpression("stock >= :one")
            .expressionAttributeValues(Map.of(":one", fromN("1")))
            .build();
    Map<String, AttributeValue> order = new HashMap<>(key("CUSTOMER#" + customer, orderId));
    order.put("product", fromS(productId));
    Put record =
        Put.builder()
            .tableName(TABLE)
            .item(order)
            .conditionExpression("attribute_not_exists(pk)")
            .build();
    try {
      client.transactWriteItems(transaction ->
          transaction.transactItems(
              TransactWriteItem.builder().update(take).build(),
              TransactWriteItem.builder().put(record).build()));
      return true;
    } catch (TransactionCanceledException canceled) {
      if (canceled.cancellationReasons().stream()
          .anyMatch(reason -> reason.code().equals("ConditionalCheckFailed"))) {
        return false;
      }
      throw canceled;
    }
  }

  /** The ids of a customer's orders. */
  public List<String> orders(String customer) {
    return client
        .queryPaginator(query ->
            query
                .tableName(TABLE)
                .consistentRead(true)
                .keyConditionExpression("pk = :pk")
                .expressionAttributeValues(Map.of(":pk", fromS("CUSTOMER#" + customer))))
        .items()
        .stream()
        .map(item -> Objects.requireNonNull(item.get("sk")).s())
        .toList();
  }

  private static Map<String, AttributeValue> productKey(String id) {
    return key("PRODUCT#" + id, "DETAILS");
  }

  private static Map<String, AttributeValue> key(String partition, String sort) {
    return Map.of("pk", fromS(partition), "sk", fromS(sort));
  }

  private static int number(Map<String, AttributeValue> item, String name) {
    return Integer.parseInt(Objects.requireNonNull(item.get(name), name).n());
  }
}
