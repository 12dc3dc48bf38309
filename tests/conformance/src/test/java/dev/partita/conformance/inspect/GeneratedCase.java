package dev.partita.conformance.inspect;

import static dev.partita.conformance.inspect.Application.json;

import dev.partita.conformance.RawClient;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A seeded table, its writes, and one pattern of filtered reads. */
final class GeneratedCase {
  private static final List<String> ATTRIBUTES = List.of("a", "b", "c");
  private static final List<String> ODD_VALUES =
      List.of(
          "{'NULL':true}",
          "{'S':''}",
          "{'BOOL':true}",
          "{'N':'77'}",
          "{'S':'odd'}",
          "{'L':[{'S':'v1'}]}");
  static final int VALUES = 5;

  final Application table;

  /** The operations and members of all writes. */
  final List<Map.Entry<String, String>> writes = new ArrayList<>();

  private final Random random;
  private final Map<String, String> types = new HashMap<>();

  /** The attributes of existing index keys, whose values must be valid. */
  private final Set<String> keys = new HashSet<>();

  private final String indexed;
  private final boolean hasIndex;
  private final boolean projectsAll;
  private final int partitions;
  private final Trap trap;

  /** Data on which a wrong remedy passes a trial of the recorded requests. */
  enum Trap {
    NONE,
    /** The source index lacks items that only unrecorded values select, by a filter with NOT. */
    SPARSE_SOURCE,
    /** An index's partition key, which the filter invites as a sort key, is too long for one. */
    LONG_KEY
  }

  GeneratedCase(RawClient client, long seed) {
    this.random = new Random(seed * 0x9E3779B97F4A7C15L);
    this.table = new Application(client, "case" + seed);
    ATTRIBUTES.forEach(name -> types.put(name, pick("S", "S", "N", "B")));
    this.trap = seed % 8 == 0 ? Trap.SPARSE_SOURCE : seed % 8 == 4 ? Trap.LONG_KEY : Trap.NONE;
    this.indexed = trap == Trap.NONE ? pick("a", "a", "b") : "b";
    this.hasIndex = random.nextBoolean() || trap != Trap.NONE;
    if (trap == Trap.LONG_KEY) {
      types.put("b", pick("S", "B"));
    }
    this.projectsAll = random.nextInt(3) > 0;
    this.partitions = pick(1, 2);
  }

  @SafeVarargs
  private <T> T pick(T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** The value of an attribute with this number. */
  String value(String attribute, int number) {
    String type = types.get(attribute);
    String text =
        switch (type) {
          case "N" -> Integer.toString(7 * number - 9);
          case "B" -> Base64.getEncoder().encodeToString(new byte[] {(byte) (60 * number)});
          default -> "v" + number;
        };
    return "{'%s':'%s'}".formatted(type, text);
  }

  private String anyValue(String attribute) {
    return value(attribute, random.nextInt(VALUES));
  }

  /** No request has the last value of a in a case with a sparse source. */
  private String requestedValue(String attribute) {
    return value(attribute, random.nextInt(trap == Trap.SPARSE_SOURCE ? VALUES - 1 : VALUES));
  }

  /** Valid in a partition key, and invalid in a sort key. */
  private String longValue(String attribute) {
    int bytes = pick(1_025, 2_048);
    return types.get(attribute).equals("B")
        ? "{'B':'" + Base64.getEncoder().encodeToString(new byte[bytes]) + "'}"
        : "{'S':'" + "v".repeat(bytes) + "'}";
  }

  Trap trap() {
    return trap;
  }

  void run() {
    create();
    write();
    IntFunction<Map.Entry<String, String>> pattern = pattern();
    for (int round = 1 + random.nextInt(5); round > 0; round--) {
      Map.Entry<String, String> read = pattern.apply(round);
      String body =
          read.getKey().equals("ExecuteStatement") ? "{" : "{'TableName':'" + table.table() + "',";
      json(table.client().post(read.getKey(), body + read.getValue() + "}"));
    }
  }

  private void create() {
    if (!hasIndex) {
      table.create();
      return;
    }
    String sortKey = trap == Trap.SPARSE_SOURCE ? "c" : pick("c", "c", "sk", "");
    keys.add(indexed);
    keys.addAll(sortKey.equals("c") ? Set.of("c") : Set.of());
    table.create(
        "'BillingMode':'PAY_PER_REQUEST','GlobalSecondaryIndexes':[{'IndexName':'old','KeySchema':"
            + "[{'AttributeName':'%s','KeyType':'HASH'}%s],'Projection':{%s}}]"
                .formatted(
                    indexed,
                    sortKey.isEmpty()
                        ? ""
                        : ",{'AttributeName':'" + sortKey + "','KeyType':'RANGE'}",
                    projectsAll
                        ? "'ProjectionType':'ALL'"
                        : "'ProjectionType':'INCLUDE','NonKeyAttributes':['a','b','c']"),
        keys.stream()
            .map(name ->
                ",{'AttributeName':'%s','AttributeType':'%s'}".formatted(name, types.get(name)))
            .collect(Collectors.joining()));
  }

  /** Some odd values exist only in a write that a later one overwrites. */
  private void write() {
    Map<String, Double> missing = new HashMap<>();
    Map<String, Double> odd = new HashMap<>();
    for (String name : ATTRIBUTES) {
      missing.put(name, trap == Trap.SPARSE_SOURCE ? 0.0 : pick(0.0, 0.0, 0.01, 0.4));
      odd.put(name, keys.contains(name) ? 0.0 : pick(0.0, 0.0, 0.0, 0.0, 0.01, 0.3));
    }
    if (random.nextInt(6) == 0 && !keys.contains("a")) {
      writes.add(
          Map.entry(
              "UpdateItem",
              "'Key':{%s},'UpdateExpression':'SET a = :v','ExpressionAttributeValues':{':v':%s}"
                  .formatted(Application.key("p0", 0), ODD_VALUES.get(random.nextInt(3)))));
    }
    int count = 100 * partitions + 25 * random.nextInt(2);
    for (int first = 0; first < count; first += 25) {
      List<String> puts = new ArrayList<>();
      for (int number = first; number < first + 25; number++) {
        StringBuilder item = new StringBuilder(Application.key("p" + number % partitions, number));
        for (String name : ATTRIBUTES) {
          if (random.nextDouble() >= missing.get(name)) {
            item.append(
                ",'%s':%s"
                    .formatted(
                        name,
                        random.nextDouble() < odd.get(name)
                            ? ODD_VALUES.get(random.nextInt(ODD_VALUES.size()))
                            : anyValue(name)));
          }
        }
        item.append(
            ",'doc':{'M':{'x':{'N':'%s'},'pad':{'S':'%s'}}}"
                .formatted(number, "x".repeat(pick(1, 50, 400))));
        puts.add("{'PutRequest':{'Item':{" + item + "}}}");
      }
      writes.add(
          Map.entry(
              "BatchWriteItem",
              "'RequestItems':{'%s':[%s]}".formatted(table.table(), String.join(",", puts))));
    }
    if (trap != Trap.NONE) {
      writes.add(
          Map.entry(
              "BatchWriteItem",
              "'RequestItems':{'%s':[{'PutRequest':{'Item':{%s}}}]}"
                  .formatted(table.table(), trapItem())));
    }
    writes.forEach(write -> json(send(write)));
  }

  private String trapItem() {
    String key = Application.key("p0", "trap");
    return trap == Trap.SPARSE_SOURCE
        ? key + ",'a':" + value("a", VALUES - 1) + ",'b':" + anyValue("b")
        : key + ",'a':" + anyValue("a") + ",'b':" + longValue("b");
  }

  RawClient.Answer send(Map.Entry<String, String> write) {
    String name = write.getKey().equals("UpdateItem") ? "'TableName':'" + table.table() + "'," : "";
    return table.client().post(write.getKey(), "{" + name + write.getValue() + "}");
  }

  /** Placeholders such as :a1 stand for a value of that attribute. */
  private IntFunction<Map.Entry<String, String>> pattern() {
    if (trap == Trap.SPARSE_SOURCE) {
      return request(
          "Scan", "a = :a1 AND " + pick("c <> :c1", "NOT c = :c1", "(c = :c1 OR b <> :b1)"));
    } else if (trap == Trap.LONG_KEY) {
      return request("Scan", "a = :a1 AND b " + pick("=", ">", "<=") + " :b1");
    }
    String filter =
        pick(
            "a = :a1",
            "a = :a1",
            ":a1 = a",
            "a IN (:a1, :a2)",
            "a = :a1 OR a = :a2",
            "a = :a1 AND b = :b1",
            "a = :a1 AND c > :c1",
            "a = :a1 AND c <= :c1",
            "a = :a1 AND c > :c1 AND c < :c2",
            "a = :a1 AND b <> :b1",
            "a = :a1 AND (b = :b1 OR NOT c = :c1)",
            "a = :a1 AND attribute_not_exists(c)",
            "c < :c1 AND a <> :a1");
    String kind = pick("Scan", "Scan", "Query", "Query", "ExecuteStatement");
    return kind.equals("ExecuteStatement") ? statement(filter) : request(kind, filter);
  }

  private IntFunction<Map.Entry<String, String>> statement(String filter) {
    String where =
        filter
            .replace("(:a1, :a2)", "[:a1, :a2]")
            .replace("attribute_not_exists(c)", "c IS MISSING");
    String statement =
        "SELECT %s FROM %s WHERE %s"
            .formatted(pick("*", "sk, b"), table.table(), where.replaceAll(":\\w+", "?"));
    return _ ->
        Map.entry(
            "ExecuteStatement",
            "'Statement':'%s','Parameters':[%s]"
                .formatted(
                    statement,
                    placeholders(where)
                        .map(name -> anyValue(name.substring(1, 2)))
                        .collect(Collectors.joining(","))));
  }

  private IntFunction<Map.Entry<String, String>> request(String kind, String filter) {
    boolean isQuery = kind.equals("Query");
    boolean readsIndex =
        hasIndex
            && (random.nextInt(3) == 0 || trap == Trap.SPARSE_SOURCE)
            && (!isQuery || keys.stream().noneMatch(key -> filter.contains(":" + key)));
    String key =
        !isQuery
            ? ""
            : readsIndex
                ? indexed + " = :" + indexed + "9"
                : pick("pk = :p", "pk = :p", "pk = :p AND sk > :s");
    String options =
        (readsIndex ? ",'IndexName':'old'" : pick("", "", "", "", "", "", ",'ConsistentRead':true"))
            + (isQuery
                ? ",'KeyConditionExpression':'" + key + "'" + pick("", ",'ScanIndexForward':false")
                : "")
            + pick("", "", ",'Limit':60")
            + pick(
                "",
                "",
                ",'Select':'COUNT'",
                ",'ProjectionExpression':'b, c'",
                readsIndex ? "" : ",'ProjectionExpression':'sk, doc.x'");
    boolean sendsOddValue = random.nextInt(10) == 0 && filter.startsWith("a = :a1");
    return round ->
        Map.entry(
            kind,
            "'FilterExpression':'%s','ExpressionAttributeValues':{%s}%s"
                .formatted(
                    filter,
                    placeholders(filter + " " + key)
                        .map(name ->
                            "'%s':%s"
                                .formatted(
                                    name,
                                    switch (name) {
                                      case ":p" -> "{'S':'p" + round % partitions + "'}";
                                      case ":s" -> "{'S':'1'}";
                                      default ->
                                          sendsOddValue && round == 1 && name.equals(":a1")
                                              ? ODD_VALUES.get(random.nextInt(3))
                                              : requestedValue(name.substring(1, 2));
                                    }))
                        .collect(Collectors.joining(",")),
                    options));
  }

  private static Stream<String> placeholders(String expression) {
    return Pattern.compile(":\\w+").matcher(expression).results().map(found -> found.group());
  }
}
