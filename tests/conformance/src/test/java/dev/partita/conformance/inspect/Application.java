package dev.partita.conformance.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.partita.conformance.Patience;
import dev.partita.conformance.RawClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A small application with one table, whose key is pk and sk. */
record Application(RawClient client, String table) {
  private static final ObjectMapper JSON = new ObjectMapper();

  static JsonNode json(RawClient.Answer answer) {
    assertEquals(200, answer.status(), answer.text());
    return json(answer.text());
  }

  static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }

  static String key(Object pk, Object sk) {
    return "'pk':{'S':'" + pk + "'},'sk':{'S':'" + sk + "'}";
  }

  static String text(String name, Object value) {
    return ",'" + name + "':{'S':'" + value + "'}";
  }

  Application create() {
    return create("'BillingMode':'PAY_PER_REQUEST'", "");
  }

  /** With the global index byG on the attribute g. */
  Application createIndexed(String projection) {
    return create(
        "'BillingMode':'PAY_PER_REQUEST','GlobalSecondaryIndexes':[{'IndexName':'byG',"
            + "'KeySchema':[{'AttributeName':'g','KeyType':'HASH'}],'Projection':{"
            + projection
            + "}}]",
        ",{'AttributeName':'g','AttributeType':'S'}");
  }

  Application create(String members, String attributes) {
    call(
        "CreateTable",
        members
            + ",'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'},"
            + "{'AttributeName':'sk','KeyType':'RANGE'}],"
            + "'AttributeDefinitions':[{'AttributeName':'pk','AttributeType':'S'},"
            + "{'AttributeName':'sk','AttributeType':'S'}"
            + attributes
            + "]");
    Patience.await(
        "the table is active",
        () ->
            json(client.post("DescribeTable", "{'TableName':'" + table + "'}"))
                .at("/Table/TableStatus")
                .asText()
                .equals("ACTIVE"));
    return this;
  }

  JsonNode call(String operation, String members) {
    return json(client.post(operation, "{'TableName':'" + table + "'," + members + "}"));
  }

  /** Writes one batch, and returns its unprocessed items. */
  JsonNode batch(IntStream numbers, IntFunction<String> item) {
    String puts =
        numbers
            .mapToObj(n -> "{'PutRequest':{'Item':{" + item.apply(n) + "}}}")
            .collect(Collectors.joining(","));
    return json(client.post("BatchWriteItem", "{'RequestItems':{'" + table + "':[" + puts + "]}}"))
        .get("UnprocessedItems");
  }

  Application fill(int count, IntFunction<String> item) {
    for (int first = 0; first < count; first += 25) {
      assertTrue(batch(IntStream.range(first, Math.min(count, first + 25)), item).isEmpty());
    }
    return this;
  }

  JsonNode query(String attribute, Object value, String more) {
    return call(
        "Query",
        "'KeyConditionExpression':'"
            + attribute
            + " = :k','ExpressionAttributeValues':{':k':{'S':'"
            + value
            + "'}}"
            + more);
  }

  List<JsonNode> report(String list, String member) {
    return json(client.getFromAdmin("advice"))
        .get(list)
        .valueStream()
        .filter(each -> each.get(member).asText().matches("(.* )?" + table + "([ .].*)?"))
        .toList();
  }

  List<String> rules() {
    return report("Advice", "Subject").stream().map(each -> each.get("Rule").asText()).toList();
  }

  /** {@code access} is Read or Write. */
  double units(String access) {
    return report("Patterns", "TableName").stream()
        .mapToDouble(each -> each.get(access + "Units").asDouble())
        .sum();
  }
}
