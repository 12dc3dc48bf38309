package dev.partita.conformance.regions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.partita.conformance.Patience;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A table whose items have the string key {@code pk} and the string {@code v}, in any region. */
record ReplicatedTable(TestRegions regions, String name) {
  /** Creates the table in the first region and adds the others. */
  static ReplicatedTable create(TestRegions regions, String name, String... members) {
    ReplicatedTable table = regional(regions, name, members[0], "");
    for (String region : List.of(members).subList(1, members.length)) {
      table.addReplica(members[0], region);
      table.awaitActive(members[0], region);
    }
    return table;
  }

  /** Creates a table without replicas; {@code index} is empty or the name of an index on v. */
  static ReplicatedTable regional(TestRegions regions, String name, String region, String index) {
    ReplicatedTable table = new ReplicatedTable(regions, name);
    String attributes = "'AttributeDefinitions':[{'AttributeName':'pk','AttributeType':'S'}";
    table.call(
        region,
        "CreateTable",
        "'BillingMode':'PAY_PER_REQUEST','KeySchema':[{'AttributeName':'pk','KeyType':'HASH'}],"
            + attributes
            + (index.isEmpty()
                ? "]"
                : ",{'AttributeName':'v','AttributeType':'S'}],'GlobalSecondaryIndexes':[{"
                    + "'KeySchema':[{'AttributeName':'v','KeyType':'HASH'}],"
                    + "'Projection':{'ProjectionType':'ALL'},'IndexName':'"
                    + index
                    + "'}]"));
    Patience.await(name + " is active", () -> isActive(table.describe(region)));
    return table;
  }

  /** Calls an operation that must succeed; {@code members} uses single quotes. */
  JsonNode call(String region, String operation, String members) {
    JsonNode response =
        regions.call(
            region, operation, ("{'TableName':'" + name + "'," + members + "}").replace('\'', '"'));
    assertFalse(response.has("__type"), () -> operation + " in " + region + ": " + response);
    return response;
  }

  JsonNode describe(String region) {
    return regions.call(region, "DescribeTable", "{\"TableName\":\"" + name + "\"}").path("Table");
  }

  private static boolean isActive(JsonNode table) {
    return table.path("TableStatus").asText().equals("ACTIVE")
        && table.findValuesAsText("ReplicaStatus").stream().allMatch("ACTIVE"::equals);
  }

  void addReplica(String source, String region) {
    call(source, "UpdateTable", "'ReplicaUpdates':[{'Create':{'RegionName':'" + region + "'}}]");
  }

  void awaitActive(String... members) {
    for (String region : members) {
      Patience.await(
          () -> describe(region) + regions.get(members[0], "regions"),
          () -> isActive(describe(region)));
    }
  }

  void put(String region, String key, String value) {
    call(region, "PutItem", "'Item':{'pk':{'S':'%s'},'v':{'S':'%s'}}".formatted(key, value));
  }

  void delete(String region, String key) {
    call(region, "DeleteItem", "'Key':{'pk':{'S':'" + key + "'}}");
  }

  /** The values by key, read consistently. */
  Map<String, String> items(String region) {
    return scan(region, "'ConsistentRead':true");
  }

  Map<String, String> scan(String region, String members) {
    Map<String, String> items = new TreeMap<>();
    JsonNode from = MissingNode.getInstance();
    do {
      String start = from.isMissingNode() ? "" : ",'ExclusiveStartKey':" + from;
      JsonNode page = call(region, "Scan", members + start);
      for (JsonNode item : page.path("Items")) {
        items.put(item.at("/pk/S").asText(), item.at("/v/S").asText());
      }
      from = page.path("LastEvaluatedKey");
    } while (!from.isMissingNode());
    return items;
  }

  void awaitItems(Map<String, String> expected, String... members) {
    for (String region : members) {
      Patience.await(
          () -> region + " has " + items(region).keySet() + regions.get(region, "regions"),
          () -> items(region).equals(expected));
    }
  }

  /** The status of the replication from one region to another. */
  JsonNode status(String from, String to) {
    for (JsonNode table : TestRegions.parse(regions.get(from, "regions")).path("Tables")) {
      for (JsonNode replica : table.path("Replicas")) {
        if (table.path("TableName").asText().equals(name)
            && replica.path("Region").asText().equals(to)) {
          return replica;
        }
      }
    }
    return MissingNode.getInstance();
  }

  void awaitStatus(String from, String to, String field, String value) {
    Patience.await(
        () -> field + " is not " + value + ": " + status(from, to),
        () -> status(from, to).path(field).asText().equals(value));
  }

  /** The totals of a whole verification. */
  Map<String, Long> verify(String region) {
    Map<String, Long> totals = new TreeMap<>();
    JsonNode slice = MissingNode.getInstance();
    do {
      String from = slice.has("Next") ? ",\"From\":" + slice.get("Next") : "";
      String request = "{\"TableName\":\"" + name + "\"" + from + "}";
      slice = TestRegions.parse(regions.post(region, "regions/verify", request));
      for (String field : List.of("Items", "Tombstones", "Lagging", "Diverged")) {
        totals.merge(field, slice.path(field).asLong(), Long::sum);
      }
    } while (slice.has("Next"));
    return totals;
  }

  /** Waits until no write is on its way, then checks that all replicas have these items. */
  void assertConverges(Map<String, String> expected, String... members) {
    Patience.await(
        () -> regions.get(members[0], "regions"), () -> verify(members[0]).get("Lagging") == 0);
    for (String region : members) {
      assertEquals(expected, items(region), region);
      assertEquals(expected.size(), describe(region).path("ItemCount").asInt(), region);
    }
  }

  /** Makes the next write of any region newer than all before, although they share a clock. */
  static void awaitNextMillisecond() {
    long now = System.currentTimeMillis();
    while (System.currentTimeMillis() <= now) {
      Thread.onSpinWait();
    }
  }
}
