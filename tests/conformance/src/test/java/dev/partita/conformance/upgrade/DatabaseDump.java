package dev.partita.conformance.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads everything that clients can see of a database, and compares two such dumps. */
record DatabaseDump(JsonClient client) {
  /** These hold user data. Elsewhere a later build may add fields. */
  private static final Set<String> EXACT =
      Set.of("Items", "Keys", "NewImage", "OldImage", "TableNames");

  /** Waits until the indexes have caught up, checks them, and returns the dump. */
  JsonNode read() {
    ObjectNode dump = JsonClient.JSON.createObjectNode();
    JsonNode names = client.call("ListTables", "{}").required("TableNames");
    names.forEach(name -> new SampleData(client).awaitActive(name.asText()));
    assertIndexesConsistent();
    dump.set("TableNames", names);
    names.forEach(name -> dump.set(name.asText(), table(name.asText())));
    return dump;
  }

  void assertIndexesConsistent() {
    JsonNode report = client.post("check-index", "{}");
    assertTrue(report.required("Consistent").asBoolean(), report::toString);
  }

  private JsonNode table(String name) {
    String request = "{'TableName':'%s'}".formatted(name);
    ObjectNode table = JsonClient.JSON.createObjectNode();
    JsonNode description = client.call("DescribeTable", request).required("Table");
    table.set("Description", description);
    table.set("TimeToLive", client.call("DescribeTimeToLive", request));
    table.set(
        "Tags",
        client.call(
            "ListTagsOfResource", "{'ResourceArn':%s}".formatted(description.get("TableArn"))));
    table.set("Items", items(name));
    List<String> scanned = new ArrayList<>(description.findValuesAsText("IndexName"));
    for (String index : description.path("VectorIndexes").findValuesAsText("IndexName")) {
      scanned.remove(index);
      String search =
          """
          {'TableName':'%s','IndexName':'%s','TopK':5,'SearchVector':[{'N':'7'},{'N':'1'}],
           'SearchConditionExpression':'odd = :n','ExpressionAttributeValues':{':n':{'N':'1'}}}
          """
              .formatted(name, index);
      table
          .putObject(index)
          .set("Items", client.call("SearchVectors", search).required("SearchResults"));
    }
    for (String index : scanned) {
      table
          .putObject(index)
          .set("Items", scan("'TableName':'%s','IndexName':'%s'".formatted(name, index)));
    }
    table.set("Streams", streams(name));
    return table;
  }

  JsonNode items(String table) {
    return scan("'TableName':'%s','ConsistentRead':true".formatted(table));
  }

  private JsonNode scan(String members) {
    ArrayNode items = JsonClient.JSON.createArrayNode();
    String start = "";
    while (true) {
      JsonNode page = client.call("Scan", "{" + members + start + "}");
      page.required("Items").forEach(items::add);
      if (!page.has("LastEvaluatedKey")) {
        return items;
      }
      start = ",'ExclusiveStartKey':" + page.get("LastEvaluatedKey");
    }
  }

  /** The descriptions of a table's streams, with the {@code Records} of each shard added. */
  JsonNode streams(String table) {
    ArrayNode streams = JsonClient.JSON.createArrayNode();
    JsonNode list = client.callStreams("ListStreams", "{'TableName':'%s'}".formatted(table));
    for (JsonNode arn : list.findValues("StreamArn")) {
      JsonNode stream =
          client
              .callStreams("DescribeStream", "{'StreamArn':%s}".formatted(arn))
              .required("StreamDescription");
      for (JsonNode shard : stream.required("Shards")) {
        ((ObjectNode) shard).set("Records", records(arn, shard.required("ShardId")));
      }
      streams.add(stream);
    }
    return streams;
  }

  private JsonNode records(JsonNode arn, JsonNode shard) {
    ArrayNode records = JsonClient.JSON.createArrayNode();
    String request =
        "{'StreamArn':%s,'ShardId':%s,'ShardIteratorType':'TRIM_HORIZON'}".formatted(arn, shard);
    JsonNode iterator = client.callStreams("GetShardIterator", request).get("ShardIterator");
    while (iterator != null) {
      JsonNode page = client.callStreams("GetRecords", "{'ShardIterator':%s}".formatted(iterator));
      page.required("Records").forEach(records::add);
      iterator = page.required("Records").isEmpty() ? null : page.get("NextShardIterator");
    }
    return records;
  }

  /** Fails unless {@code actual} has everything that {@code expected} has. */
  static void assertPreserved(JsonNode expected, JsonNode actual) {
    List<String> differences = new ArrayList<>();
    compare("", expected, actual, differences);
    assertEquals("", differences.stream().limit(20).collect(Collectors.joining("\n")));
  }

  private static void compare(
      String path, JsonNode expected, JsonNode actual, List<String> differences) {
    boolean exact = EXACT.contains(path.substring(path.lastIndexOf('/') + 1));
    if (!exact && expected.isObject() && actual.isObject()) {
      expected.forEachEntry(
          (name, value) -> compare(path + "/" + name, value, actual.path(name), differences));
    } else if (!exact
        && expected.isArray()
        && actual.isArray()
        && expected.size() == actual.size()) {
      for (int index = 0; index < expected.size(); index++) {
        compare(path + "/" + index, expected.get(index), actual.get(index), differences);
      }
    } else if (!expected.equals(actual)) {
      differences.add("%s was %s, is %s".formatted(path, expected, actual));
    }
  }
}
