package dev.partita.cli.demo;

import dev.partita.client.ApiAnswer;
import dev.partita.client.ApiClient;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Creates the table of the demo and adds missing items. */
final class ShopTable {
  private static final int PARALLEL = 4;
  private static final long POLL_MILLIS = 100;
  private static final String KEYS_AND_INDEXES =
      """
      "AttributeDefinitions": [
        {"AttributeName": "pk", "AttributeType": "S"},
        {"AttributeName": "sk", "AttributeType": "S"},
        {"AttributeName": "gsi1pk", "AttributeType": "S"},
        {"AttributeName": "gsi1sk", "AttributeType": "S"},
        {"AttributeName": "warehouse", "AttributeType": "S"},
        {"AttributeName": "placed", "AttributeType": "S"}],
      "KeySchema": [
        {"AttributeName": "pk", "KeyType": "HASH"},
        {"AttributeName": "sk", "KeyType": "RANGE"}],
      "GlobalSecondaryIndexes": [
        {"IndexName": "gsi1", "Projection": {"ProjectionType": "ALL"}, "KeySchema": [
          {"AttributeName": "gsi1pk", "KeyType": "HASH"},
          {"AttributeName": "gsi1sk", "KeyType": "RANGE"}]},
        {"IndexName": "packing", "Projection": {"ProjectionType": "ALL"}, "KeySchema": [
          {"AttributeName": "warehouse", "KeyType": "HASH"},
          {"AttributeName": "placed", "KeyType": "RANGE"}]}],
      "BillingMode": "PAY_PER_REQUEST",
      "StreamSpecification": {"StreamEnabled": true, "StreamViewType": "NEW_AND_OLD_IMAGES"}
      """;

  private final ApiClient client;
  private final String name;

  ShopTable(ApiClient client, String name) {
    this.client = client;
    this.name = name;
  }

  /**
   * Creates the table if it does not exist, and waits until it can be used.
   *
   * @return whether the table was created
   * @throws IOException also if a table of that name exists with other keys or indexes
   */
  boolean createIfMissing() throws IOException, InterruptedException {
    String named = new JsonTree(Map.of("TableName", name)).json();
    ApiAnswer described = client.send("DescribeTable", named);
    boolean creates = described.errorType().equals("ResourceNotFoundException");
    if (creates) {
      client.call("CreateTable", creation(name));
      described = client.send("DescribeTable", named);
    }
    JsonTree table = described.orThrow().get("Table");
    if (!indexes(table).containsAll(List.of("gsi1", "packing")) || !hasKeys(table)) {
      throw new IOException(
          "there is a table " + name + " that is not the demo's; name another with --table");
    }
    while (!isActive(table)) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      table = client.call("DescribeTable", named).get("Table");
    }
    JsonTree expiry = client.call("DescribeTimeToLive", named).get("TimeToLiveDescription");
    if (expiry.get("TimeToLiveStatus").is("DISABLED")) {
      client.call("UpdateTimeToLive", expiry(name));
    }
    return creates;
  }

  /** The request for CreateTable. */
  static String creation(String name) {
    return request(name, KEYS_AND_INDEXES);
  }

  /** The request for UpdateTimeToLive. */
  static String expiry(String name) {
    return request(
        name, "\"TimeToLiveSpecification\":{\"AttributeName\":\"expires\",\"Enabled\":true}");
  }

  private static String request(String name, String members) {
    return "{\"TableName\":" + new JsonTree(name).json() + "," + members + "}";
  }

  private static List<String> indexes(JsonTree table) {
    return table.get("GlobalSecondaryIndexes").elements().stream()
        .map(index -> index.get("IndexName").text())
        .toList();
  }

  private static boolean hasKeys(JsonTree table) {
    return table.get("KeySchema").elements().stream()
        .map(key -> key.get("AttributeName").text())
        .toList()
        .equals(List.of("pk", "sk"));
  }

  private static boolean isActive(JsonTree table) {
    return table.get("TableStatus").is("ACTIVE")
        && table.get("GlobalSecondaryIndexes").elements().stream()
            .allMatch(index -> index.get("IndexStatus").is("ACTIVE"));
  }

  /**
   * Adds the missing items. Existing ones are not changed.
   *
   * @return the number of added items
   */
  int fill(List<JsonTree> items) throws IOException, InterruptedException {
    int put = 0;
    try (ExecutorService threads = Executors.newFixedThreadPool(PARALLEL)) {
      List<Future<Boolean>> writes = new ArrayList<>();
      items.forEach(item -> writes.add(threads.submit(() -> put(item))));
      for (Future<Boolean> write : writes) {
        put += write.get() ? 1 : 0;
      }
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof IOException cause
          ? new IOException(cause.getMessage(), cause)
          : new IOException(failed);
    }
    return put;
  }

  private boolean put(JsonTree item) throws IOException {
    Map<String, Object> request = new LinkedHashMap<>();
    request.put("TableName", name);
    request.put("Item", item);
    request.put("ConditionExpression", "attribute_not_exists(pk)");
    ApiAnswer answer = client.send("PutItem", new JsonTree(request).json());
    if (answer.errorType().equals("ConditionalCheckFailedException")) {
      return false;
    }
    answer.orThrow();
    return true;
  }
}
