package dev.partita.conformance.inspect;

import static dev.partita.conformance.inspect.Application.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.partita.conformance.Patience;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Applies a remedy as a user would, and compares results and units. It uses only the public API.
 */
record RemedyCheck(Application table) {
  private record Pages(List<JsonNode> items, long count, double units) {}

  /** Creates the index of a remedy, if it has one, and waits for it. */
  void apply(JsonNode remedy) {
    if (remedy.has("UpdateTable")) {
      json(table.client().post("UpdateTable", remedy.get("UpdateTable").toString()));
      Patience.await(
          "the index is active",
          () -> describe().findValuesAsText("IndexStatus").stream().allMatch("ACTIVE"::equals));
    }
  }

  JsonNode describe() {
    return json(table.client().post("DescribeTable", "{'TableName':'" + table.table() + "'}"))
        .get("Table");
  }

  /** Fails unless both forms of a run return the same, for the units that it states, if any. */
  void compare(JsonNode run) {
    JsonNode original = run.get("Original");
    Pages before = read(run.get("OriginalOperation").asText(), List.of(original));
    Pages after = read(run.get("Operation").asText(), run.get("Requests"));
    List<JsonNode> items = new ArrayList<>(after.items);
    for (JsonNode attribute : run.get("SortBy")) {
      Comparator<JsonNode> order =
          (one, two) -> compare(one.get(attribute.asText()), two.get(attribute.asText()));
      items.sort(original.path("ScanIndexForward").asBoolean(true) ? order : order.reversed());
    }
    run.get("AddedAttributes")
        .forEach(name -> items.forEach(item -> ((ObjectNode) item).remove(name.asText())));
    assertEquals(before.count, after.count, "count");
    assertEquals(counts(before.items), counts(items), "items");
    if (original.has("KeyConditionExpression") && !original.has("IndexName")) {
      assertEquals(before.items, items, "order");
    } else if (original.has("KeyConditionExpression")) {
      for (JsonNode index : describe().path("GlobalSecondaryIndexes")) {
        String sortKey = index.at("/KeySchema/1/AttributeName").asText();
        if (index.get("IndexName").equals(original.get("IndexName"))) {
          assertEquals(
              before.items.stream().map(item -> item.path(sortKey)).toList(),
              items.stream().map(item -> item.path(sortKey)).toList(),
              "order");
        }
      }
    }
    if (run.has("UnitsBefore")) {
      assertEquals(run.get("UnitsBefore").asDouble(), before.units, "units before");
      assertEquals(run.get("UnitsAfter").asDouble(), after.units, "units after");
    }
  }

  private static int compare(JsonNode one, JsonNode two) {
    if (one.has("N")) {
      return new BigDecimal(one.get("N").asText()).compareTo(new BigDecimal(two.get("N").asText()));
    }
    return one.has("S")
        ? one.get("S").asText().compareTo(two.get("S").asText())
        : Arrays.compareUnsigned(
            Base64.getDecoder().decode(one.get("B").asText()),
            Base64.getDecoder().decode(two.get("B").asText()));
  }

  private static Map<JsonNode, Long> counts(List<JsonNode> items) {
    return items.stream().collect(Collectors.groupingBy(item -> item, Collectors.counting()));
  }

  private Pages read(String operation, Iterable<JsonNode> requests) {
    List<JsonNode> items = new ArrayList<>();
    long count = 0;
    double units = 0;
    for (JsonNode first : requests) {
      ObjectNode request = first.<ObjectNode>deepCopy().put("ReturnConsumedCapacity", "TOTAL");
      JsonNode page;
      do {
        page = json(table.client().post(operation, request.toString()));
        page.path("Items").forEach(items::add);
        count += page.path("Count").asLong(page.path("Items").size());
        units += page.at("/ConsumedCapacity/CapacityUnits").asDouble();
        request.set("ExclusiveStartKey", page.get("LastEvaluatedKey"));
      } while (page.has("LastEvaluatedKey"));
    }
    return new Pages(items, count, units);
  }
}
