package dev.partita.conformance.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.client.JsonTree;
import dev.partita.conformance.migrate.SimulatedAws.Refusal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * A replica of a global table, with the keys of {@link Site}, time to live on e, and an index on
 * the string g that is younger than some items. The caller synchronizes.
 */
final class SimulatedTable {
  static final JsonTree ABSENT = new JsonTree(null);

  final String name;
  final String arn;
  final SimulatedStream stream;

  private final Random random;
  private final LongSupplier clock;
  private final NavigableMap<String, JsonTree> items = new TreeMap<>();
  private final List<Version> history = new ArrayList<>();

  private record Version(long millis, String id, JsonTree item) {}

  SimulatedTable(String name, String viewType, Random random, LongSupplier clock) {
    this.name = name;
    this.random = random;
    this.clock = clock;
    arn = "arn:aws:dynamodb:us-east-1:111122223333:table/" + name;
    stream = new SimulatedStream(viewType, random, clock);
    for (int p = 0; p < 30; p++) {
      for (int s = 0; s < 3; s++) {
        JsonTree item = item("p" + p, s, p % 5 == 0 ? ",'g':{'N':'7'}" : ",'g':{'S':'fits'}");
        items.put(id(item), item);
        history.add(new Version(0, id(item), item));
      }
    }
  }

  static JsonTree json(String text) {
    try {
      return JsonTree.parse(text.replace('\'', '"').getBytes(UTF_8));
    } catch (IOException invalid) {
      throw new UncheckedIOException(invalid);
    }
  }

  static JsonTree item(String p, int s, String attributes) {
    return json("{" + Site.key(p, s) + attributes + "}");
  }

  private static String id(JsonTree item) {
    return item.get("p").get("S").text() + "/" + item.get("s").get("N").text();
  }

  private static JsonTree key(JsonTree item) {
    return new JsonTree(Map.of("p", item.get("p"), "s", item.get("s")));
  }

  JsonTree description() {
    return json(
        ("{'TableName':'%1$s','TableArn':'%2$s','TableId':'id-%1$s','TableStatus':'ACTIVE',"
                + "'ItemCount':17,'TableSizeBytes':1700,"
                + "'BillingModeSummary':{'BillingMode':'PAY_PER_REQUEST'},"
                + "'KeySchema':[{'AttributeName':'p','KeyType':'HASH'},"
                + "{'AttributeName':'s','KeyType':'RANGE'}],"
                + "'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'},"
                + "{'AttributeName':'s','AttributeType':'N'},"
                + "{'AttributeName':'g','AttributeType':'S'}],"
                + "'GlobalSecondaryIndexes':[{'IndexName':'byG','IndexStatus':'ACTIVE',"
                + "'KeySchema':[{'AttributeName':'g','KeyType':'HASH'}],"
                + "'Projection':{'ProjectionType':'KEYS_ONLY'}}],"
                + "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'%3$s'},"
                + "'LatestStreamArn':'%2$s/stream/2026-01-01T00:00:00.000',"
                + "'SSEDescription':{'Status':'ENABLED','SSEType':'KMS',"
                + "'KMSMasterKeyArn':'arn:aws:kms:us-east-1:111122223333:key/own'},"
                + "'Replicas':[{'RegionName':'eu-west-1','ReplicaStatus':'ACTIVE'}]}")
            .formatted(name, arn, stream.viewType));
  }

  JsonTree get(JsonTree key) {
    return items.getOrDefault(id(key), ABSENT);
  }

  /** The items as they were at this time. */
  NavigableMap<String, JsonTree> at(long millis) {
    NavigableMap<String, JsonTree> then = new TreeMap<>();
    history.stream().filter(each -> each.millis <= millis).forEach(v -> then.put(v.id, v.item));
    then.values().removeIf(item -> !item.isThere());
    return then;
  }

  void put(JsonTree item) {
    change(item, item, false);
  }

  void delete(JsonTree key) {
    change(key, ABSENT, false);
  }

  private void change(JsonTree key, JsonTree after, boolean isByService) {
    JsonTree before = after.isThere() ? items.put(id(key), after) : items.remove(id(key));
    if (before != null || after.isThere()) {
      history.add(new Version(clock.getAsLong(), id(key), after));
      stream.add(key(key), before == null ? ABSENT : before, after, isByService);
    }
  }

  /** Deletes the expired items. Most deletes come from the other region, without an identity. */
  void expire() {
    for (JsonTree item : List.copyOf(items.values())) {
      JsonTree expiry = item.get("e").get("N");
      if (expiry.isThere() && Long.parseLong(expiry.text()) * 1_000 < clock.getAsLong()) {
        change(item, ABSENT, random.nextInt(4) == 0);
      }
    }
  }

  /** A write of the application. Items that do not fit the index are only updated. */
  void writeAtRandom() {
    int p = random.nextInt(35);
    String value = ",'v':{'N':'" + history.size() + "'}";
    JsonTree item = item("p" + p, random.nextInt(4), value);
    if (p % 5 == 0 || random.nextInt(3) == 0) {
      Map<String, JsonTree> updated = new LinkedHashMap<>(get(item).members());
      updated.putAll(item.members());
      put(new JsonTree(updated));
    } else if (random.nextInt(3) == 0) {
      delete(item);
    } else if (random.nextInt(4) == 0) {
      putExpiring("p" + p, random.nextInt(4), 1);
    } else {
      put(item);
    }
  }

  void putExpiring(String p, int s, int seconds) {
    put(item(p, s, ",'e':{'N':'" + (clock.getAsLong() / 1_000 + seconds) + "'}"));
  }

  private NavigableMap<String, JsonTree> view(JsonTree request) {
    return request.get("ConsistentRead").is("true") ? items : at(clock.getAsLong() - 5_000);
  }

  /** Pages are short or even empty. */
  Map<String, ?> scan(JsonTree request) {
    int total = Math.max(1, request.get("TotalSegments").number().intValue());
    int segment = request.get("Segment").number().intValue();
    JsonTree start = request.get("ExclusiveStartKey");
    List<JsonTree> rest =
        view(request).tailMap(start.isThere() ? id(start) : "", false).values().stream()
            .filter(item -> Math.floorMod(item.get("p").json().hashCode(), total) == segment)
            .toList();
    if (start.isThere() && random.nextInt(8) == 0) {
      return Map.of("Items", List.of(), "LastEvaluatedKey", start);
    }
    int limit = request.get("Limit").isThere() ? request.get("Limit").number().intValue() : 1_000;
    List<JsonTree> page = rest.stream().limit(Math.min(limit, 4 + random.nextInt(20))).toList();
    return page.isEmpty()
        ? Map.of("Items", page)
        : Map.of("Items", page, "LastEvaluatedKey", key(page.getLast()));
  }

  Map<String, ?> batchGet(JsonTree request) {
    JsonTree asked = request.get("RequestItems").get(name);
    List<JsonTree> keys = asked.get("Keys").elements();
    int served = 1 + random.nextInt(keys.size());
    Map<String, JsonTree> view = view(asked);
    List<JsonTree> found =
        keys.stream().limit(served).map(key -> view.get(id(key))).filter(i -> i != null).toList();
    Map<String, Object> rest = new HashMap<>(asked.members());
    rest.put("Keys", keys.subList(served, keys.size()));
    return Map.of(
        "Responses",
        Map.of(name, found.reversed()),
        "UnprocessedKeys",
        served == keys.size() ? Map.of() : Map.of(name, rest));
  }

  Map<String, ?> batchWrite(JsonTree request) {
    List<JsonTree> writes = request.get("RequestItems").get(name).elements();
    writes.forEach(write -> requireFit(write.get("PutRequest").get("Item").get("g")));
    int served = 1 + random.nextInt(writes.size());
    for (JsonTree write : writes.subList(0, served)) {
      if (write.get("PutRequest").isThere()) {
        put(write.get("PutRequest").get("Item"));
      } else {
        delete(write.get("DeleteRequest").get("Key"));
      }
    }
    return Map.of(
        "UnprocessedItems",
        served == writes.size() ? Map.of() : Map.of(name, writes.subList(served, writes.size())));
  }

  void update(JsonTree request) {
    Map<String, JsonTree> item = new LinkedHashMap<>(get(request.get("Key")).members());
    if (item.isEmpty()) {
      throw new Refusal("ConditionalCheckFailedException");
    }
    requireFit(request.get("AttributeUpdates").get("g").get("Value"));
    request
        .get("AttributeUpdates")
        .members()
        .forEach((attribute, update) -> item.put(attribute, update.get("Value")));
    item.values().removeIf(value -> !value.isThere());
    put(new JsonTree(item));
  }

  static void requireFit(JsonTree indexKey) {
    if (indexKey.isThere() && !indexKey.get("S").isThere()) {
      throw new Refusal("ValidationException");
    }
  }
}
