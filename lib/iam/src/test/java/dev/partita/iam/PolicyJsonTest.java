package dev.partita.iam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.iam.PolicyJson.Scalar;
import java.util.List;
import org.junit.jupiter.api.Test;

class PolicyJsonTest {
  private static String rejection(String json) {
    return assertThrows(PolicyException.class, () -> PolicyJson.read(json.replace('\'', '"')))
        .getMessage();
  }

  @Test
  void keepsTheTextOfNumbersAndBooleans() {
    assertEquals(
        List.of(new Scalar("1.50"), new Scalar("1e2"), new Scalar("true"), "1"),
        PolicyJson.read("[1.50,1e2,true,\"1\"]"));
  }

  @Test
  void reportsThePositionOfNullsDuplicatesAndExcessiveDepth() {
    assertEquals("Syntax error at position (2,8)", rejection("{'a':\n[1,null]}"));
    assertEquals("Syntax error at position (1,13)", rejection("{'a':1,'a':[2]}"));
    assertEquals("Syntax error at position (1,10)", rejection("[[[[[[[[1]]]]]]]]"));
    assertEquals("[[[[[[[[]]]]]]]]", PolicyJson.read("[[[[[[[[]]]]]]]]").toString());
  }
}
