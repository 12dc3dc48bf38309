package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.testing.reference.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Writes of invalid index keys: which of several errors is reported, and with which message.
 *
 * <p>Source: responses of AWS, October and November 2026, as documented by the project ExtendDB.
 */
@ExtendWith(SharedServer.class)
class IndexKeyErrorsTest {
  private static final String TYPE =
      "One or more parameter values were invalid: Type mismatch for Index Key x Expected: S Actual:"
          + " %s IndexName: byX";
  private static final String COMPUTED =
      "The update expression attempted to update the secondary index key to unsupported type";
  private static final String EMPTY =
      "One or more parameter values are not valid. The update expression attempted to update a"
          + " secondary index key to a value that is not supported. The AttributeValue for a key"
          + " attribute cannot contain an empty %s value.";
  private static final String EMPTY_ITEM =
      "One or more parameter values are not valid. A value specified for a secondary index key is"
          + " not supported. The AttributeValue for a key attribute cannot contain an empty string"
          + " value. IndexName: byX, IndexKey: x";
  private static final String FAILED = "ConditionalCheckFailed The conditional request failed";

  /** Actions of transactions by name. Items a and r have n: 5; r has an empty e and a list l. */
  private static final Map<String, String> ACTIONS =
      Map.ofEntries(
          update("computed", "a", "SET x = n", ""),
          update("number", "b", "SET x = :n", "':n':{'N':'1'}"),
          update("list", "r", "SET x = list_append(l, :l)", "':l':{'L':[]}"),
          update("add", "r", "ADD x :n", "':n':{'N':'1'}"),
          update("delete", "r", "DELETE x :s", "':s':{'SS':['a']}"),
          update("empty", "c", "SET x = :e", "':e':{'S':''}"),
          update("emptyBinary", "d", "SET y = :e", "':e':{'B':''}"),
          update("storedEmpty", "r", "SET x = e", ""),
          update("storedAndEmpty", "r", "SET x = e, y = :e", "':e':{'B':''}"),
          failing("failed", "f", "SET v = :v", "':v':{'S':'v'}"),
          failing("emptyFailed", "r", "SET x = :e", "':e':{'S':''}"),
          failing("otherwiseEmptyFailed", "r", "SET x = if_not_exists(z, :e)", "':e':{'S':''}"),
          Map.entry("put", "{'Put':{'TableName':'@T','Item':{'p':{'S':'g'},'x':{'N':'1'}}}}"),
          Map.entry("putEmpty", "{'Put':{'TableName':'@T','Item':{'p':{'S':'h'},'x':{'S':''}}}}"));

  private final RawClient raw;
  private final List<String> mismatches = new ArrayList<>();
  private String table = "";

  IndexKeyErrorsTest(Server server) {
    raw = server.raw();
  }

  private static Map.Entry<String, String> update(
      String name, String key, String expression, String values) {
    return action(name, key, expression, values, "");
  }

  private static Map.Entry<String, String> failing(
      String name, String key, String expression, String values) {
    return action(
        name, key, expression, values, ",'ConditionExpression':'attribute_not_exists(p)'");
  }

  private static Map.Entry<String, String> action(
      String name, String key, String expression, String values, String condition) {
    return Map.entry(
        name,
        "{'Update':{'TableName':'@T','Key':{'p':{'S':'"
            + key
            + "'}},'UpdateExpression':'"
            + expression
            + "'"
            + (values.isEmpty() ? "" : ",'ExpressionAttributeValues':{" + values + "}")
            + condition
            + "}}");
  }

  /** Creates a table with the global indexes byX on the string x and byY on the binary y. */
  @BeforeEach
  void createTable() {
    table = Tables.name();
    String index =
        "{'IndexName':'%s','KeySchema':[{'AttributeName':'%s','KeyType':'HASH'}],"
            + "'Projection':{'ProjectionType':'ALL'}}";
    send(
        "CreateTable",
        "{'TableName':'@T','BillingMode':'PAY_PER_REQUEST','KeySchema':[{'AttributeName':'p',"
            + "'KeyType':'HASH'}],'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}"
            + ",{'AttributeName':'x','AttributeType':'S'},{'AttributeName':'y','AttributeType':'B'}"
            + "],'GlobalSecondaryIndexes':["
            + index.formatted("byX", "x")
            + ","
            + index.formatted("byY", "y")
            + "]}");
    for (String item :
        List.of(
            "'p':{'S':'a'},'n':{'N':'5'}",
            "'p':{'S':'f'}",
            "'p':{'S':'r'},'n':{'N':'5'},'e':{'S':''},'l':{'L':[]}")) {
      assertEquals(200, send("PutItem", "{'TableName':'@T','Item':{" + item + "}}").status());
    }
  }

  private RawClient.Answer send(String operation, String body) {
    return raw.post(operation, body.replace("@T", table));
  }

  /** Checks the response to a transaction: the message of a ValidationException, or its reasons. */
  private void transaction(String actions, String... expected) {
    List<String> items = Stream.of(actions.split(" ")).map(ACTIONS::get).toList();
    RawClient.Answer answer =
        send("TransactWriteItems", "{'TransactItems':[" + String.join(",", items) + "]}");
    List<String> actual =
        answer.errorType().equals("TransactionCanceledException")
            ? reasons(answer)
            : List.of(answer.message());
    if (!actual.equals(List.of(expected))) {
      mismatches.add(
          "%n%s%n  expected %s%n  actual   %s".formatted(actions, List.of(expected), actual));
    }
  }

  private static List<String> reasons(RawClient.Answer answer) {
    Json.ArrayOf reasons = (Json.ArrayOf) answer.json().member("CancellationReasons").orElseThrow();
    return reasons.elements().stream()
        .map(reason -> (Json.ObjectOf) reason)
        .map(reason ->
            (reason.text("Code").orElseThrow() + " " + reason.text("Message").orElse("")).strip())
        .toList();
  }

  private void alone(String action, String expected) {
    String body = ACTIONS.getOrDefault(action, "");
    RawClient.Answer answer =
        send(
            body.startsWith("{'Put'") ? "PutItem" : "UpdateItem",
            body.substring(body.indexOf(':') + 1, body.length() - 1));
    if (!answer.message().equals(expected)) {
      mismatches.add(
          "%n%s%n  expected %s%n  actual   %s".formatted(action, expected, answer.message()));
    }
  }

  @Test
  void inWritesOfOneItem() {
    alone("put", TYPE.formatted("N"));
    alone("putEmpty", EMPTY_ITEM);
    alone("number", TYPE.formatted("N"));
    alone("list", TYPE.formatted("L"));
    alone("add", TYPE.formatted("N"));
    alone("delete", TYPE.formatted("SS"));
    alone("computed", COMPUTED);
    alone("empty", EMPTY.formatted("string"));
    alone("emptyFailed", EMPTY.formatted("string"));
    alone("storedEmpty", EMPTY.formatted("string"));
    alone("storedAndEmpty", EMPTY.formatted("binary"));
    alone("otherwiseEmptyFailed", "The conditional request failed");
    assertEquals(List.of(), mismatches);
  }

  @Test
  void inTransactions() {
    String type = "ValidationError " + TYPE;
    transaction("computed failed", "ValidationError " + COMPUTED, FAILED);
    transaction("number failed", type.formatted("N"), "None");
    transaction("failed put", "None", type.formatted("N"));
    transaction("computed number", "None", type.formatted("N"));
    transaction("number putEmpty", type.formatted("N"), "None");
    transaction("putEmpty number", EMPTY_ITEM);
    transaction("computed putEmpty", EMPTY_ITEM);
    transaction("empty putEmpty", EMPTY_ITEM);
    transaction("empty list", "None", type.formatted("L"));
    transaction("empty delete", "None", type.formatted("SS"));
    transaction("failed empty", EMPTY.formatted("string"));
    transaction("computed empty", EMPTY.formatted("string"));
    transaction("emptyFailed", EMPTY.formatted("string"));
    transaction("storedEmpty emptyBinary", EMPTY.formatted("string"));
    transaction("emptyBinary storedEmpty", EMPTY.formatted("binary"));
    transaction("storedAndEmpty", EMPTY.formatted("binary"));
    transaction("otherwiseEmptyFailed", FAILED);
    assertEquals(List.of(), mismatches);
  }
}
