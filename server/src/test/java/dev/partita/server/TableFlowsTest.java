package dev.partita.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TableFlowsTest {
  private static int flow(String body) {
    return new TableFlows((_, _) -> {}).flowOf(body.replace('\'', '"').getBytes(UTF_8));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'Item': {'a': {'S': 'é'}}, 'TableName' :\n 'orders'}",
        "{'Item':{'TableName':{'S':'other'},'b':{'S':'\\'TableName\\':\\'x'}},'TableName':'orders'}",
        "{'RequestItems': { 'orders': [], 'other': []}}",
        "{'TransactItems':[{'Put':{'TableName':'orders'}},{'Put':{'TableName':'other'}}]}"
      })
  void requestsBelongToTheirFirstTable(String body) {
    assertEquals(flow("{'TableName':'orders'}"), flow(body));
    assertNotEquals(flow(body), flow(body.replace("orders", "users")));
    assertNotEquals(flow(""), flow("{'Statement':'SELECT'}"));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void anyTextHasAFlowThatWhatFollowsTheNameDoesNotChange(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<String> parts =
        List.of("'TableName'", "'RequestItems'", "'T", "'R", ":", "{", "'", " ", "é", "\\", "t");
    int named = 0;
    for (int round = 0; round < 20_000; round++) {
      StringBuilder text = new StringBuilder();
      for (int count = random.nextInt(8); count > 0; count--) {
        text.append(parts.get(random.nextInt(parts.size())));
      }
      named += flow(text.toString()) == flow("{}") ? 0 : 1;
      assertEquals(flow("'TableName':'orders'"), flow("'TableName':'orders'" + text));
    }
    assertTrue(named > 0);
  }
}
