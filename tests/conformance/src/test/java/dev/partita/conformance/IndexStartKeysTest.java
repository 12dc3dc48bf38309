package dev.partita.conformance;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Where a query of an index may start, and the errors for other start keys.
 *
 * <p>Source: responses of AWS, October 2026, as documented by the project ExtendDB; for keys that
 * do not fit, dynalite, whose tests ran against AWS.
 */
@ExtendWith(SharedServer.class)
class IndexStartKeysTest {
  private static final String PREDICATE =
      "The provided starting key does not match the range key predicate";
  private static final String OTHER =
      "The query can return at most one row and cannot be restarted";
  private static final String OUTSIDE =
      "The provided starting key is outside query boundaries based on provided conditions";
  private static final String MISMATCH = "The provided key element does not match the schema";
  private static final String INVALID = "The provided starting key is invalid";

  private final Server server;
  private Refusals refusals;

  IndexStartKeysTest(Server server) {
    this.server = server;
    this.refusals = new Refusals(server.raw(), "");
  }

  /** Keys p and s; local index byL on l, global index byG on g and h; all strings. */
  @BeforeEach
  void createTable() {
    String table = Tables.name();
    refusals = new Refusals(server.raw(), table);
    String key =
        "'KeySchema':[{'AttributeName':'%s','KeyType':'HASH'},{'AttributeName':'%s',"
            + "'KeyType':'RANGE'}]";
    String all = ",'Projection':{'ProjectionType':'ALL'}}]";
    StringBuilder definitions = new StringBuilder();
    for (String name : new String[] {"p", "s", "l", "g", "h"}) {
      definitions
          .append(definitions.isEmpty() ? "" : ",")
          .append("{'AttributeName':'" + name + "','AttributeType':'S'}");
    }
    refusals.sent(
        "CreateTable",
        "{'TableName':'@T','BillingMode':'PAY_PER_REQUEST','AttributeDefinitions':["
            + definitions
            + "],"
            + key.formatted("p", "s")
            + ",'LocalSecondaryIndexes':[{'IndexName':'byL',"
            + key.formatted("p", "l")
            + all
            + ",'GlobalSecondaryIndexes':[{'IndexName':'byG',"
            + key.formatted("g", "h")
            + all
            + "}");
    Tables.awaitActive(server.sdk(), table);
  }

  private static String query(String index, String condition, String startKey) {
    return "{'TableName':'@T','IndexName':'"
        + index
        + "','KeyConditionExpression':'"
        + condition
        + "','ExpressionAttributeValues':{':k':{'S':'k'}"
        + (condition.contains(":m") ? ",':m':{'S':'m'}" : "")
        + "},'ExclusiveStartKey':{"
        + startKey
        + "}}";
  }

  /** The start key with these values for g and h. */
  private static String global(String g, String h) {
    return "'p':{'S':'x'},'s':{'S':'x'},'g':{'S':'" + g + "'},'h':{'S':'" + h + "'}";
  }

  private static String local(String p, String l) {
    return "'p':{'S':'" + p + "'},'s':{'S':'x'},'l':{'S':'" + l + "'}";
  }

  @Test
  void theConditionOnTheSortKeyIsLookedAtFirst() {
    refusals
        .invalid("Query", query("byG", "g = :k AND h >= :m", global("k", "a")), PREDICATE)
        .invalid("Query", query("byG", "g = :k AND h > :m", global("k", "m")), PREDICATE)
        .invalid("Query", query("byG", "g = :k AND h > :m", global("z", "a")), PREDICATE)
        .invalid("Query", query("byG", "g = :k AND h >= :m", global("z", "m")), OTHER)
        .invalid("Query", query("byG", "g = :k AND h = :m", global("z", "m")), OTHER)
        .invalid("Query", query("byG", "g = :k", global("z", "m")), OUTSIDE)
        .invalid("Query", query("byL", "p = :k AND l >= :m", local("z", "a")), PREDICATE)
        .invalid("Query", query("byL", "p = :k AND l >= :m", local("z", "n")), OTHER)
        .invalid("Query", query("byL", "p = :k", local("z", "n")), OUTSIDE)
        .verify();
  }

  @Test
  void rowsWithTheSameKeyMayFollow() {
    for (String condition : new String[] {"h <= :m", "h >= :m", "h = :m", "begins_with(h, :m)"}) {
      refusals.sent("Query", query("byG", "g = :k AND " + condition, global("k", "m")));
    }
    refusals.sent("Query", query("byL", "p = :k AND l <= :m", local("k", "m"))).verify();
  }

  @Test
  void keysThatDoNotFit() {
    String number = "'p':{'N':'1'},'s':{'S':'x'},'g':{'S':'k'},'h':{'S':'k'}";
    refusals
        .invalid("Query", query("byG", "g = :k", "'g':{'S':'k'},'h':{'S':'k'}"), INVALID)
        .invalid("Query", query("byG", "g = :k", global("k", "k") + ",'z':{'S':'k'}"), INVALID)
        .invalid("Query", query("byG", "g = :k", number), INVALID + ": " + MISMATCH)
        .invalid(
            "Query",
            query(
                "byG",
                "g = :k",
                global("k", "k").replace("'g':{'S'", "'g':{'N'").replace("'N':'k'", "'N':'1'")),
            MISMATCH)
        .verify();
  }
}
