package dev.partita.model.partiql;

import static dev.partita.model.Values.item;
import static dev.partita.model.Values.n;
import static dev.partita.model.Values.s;
import static dev.partita.model.partiql.Statements.assertFault;
import static dev.partita.model.partiql.Statements.assertMalformed;
import static dev.partita.model.partiql.Statements.bind;
import static dev.partita.model.partiql.Statements.holds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.model.Item;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The conditions allowed in WHERE clauses, and the messages and order with which AWS refuses
 * others.
 */
class ConditionTranslatorTest {
  private static final String WHERE = "SELECT * FROM tbl WHERE ";
  private static final String TOO_MANY_OPERATORS =
      "The expression contains too many operators; operator count: 301";
  private static final String OVERFLOW =
      "Number overflow. Attempting to store a number with magnitude larger than supported range"
          + " under root";
  private static final Item ITEM = item("pk", s("a"), "a", n(1), "m", s("x"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "a NOT IN [1, 2]           | false",
        "a NOT IN (2)              | true",
        "NOT a NOT IN [1]          | true",
        "a NOT IN [1] = true       | false",
        "a IN ((1, 2))             | false",
        "a IN ((1))                | true",
        "a IN ([1])                | false",
        "a IN (pk, 1)              | true",
        "a IN <<'x', 1, 1>>        | true",
        "a IN <<pk>>               | false",
        "a = 1 = true = true       | true",
        "a = 1 = 1                 | false",
        "'x' IS STRING             | true",
        "@a = 1 AND @ \"pk\" = 'a' | true",
        "((a) = (1))               | true",
        "(a = 2) OR (a = 1)        | true",
        "a = 1.e0                  | true"
      })
  void holdsOrNot(String condition, boolean expected) {
    assertEquals(expected, holds(ITEM, condition), condition);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "1", "'x'", "?", "[1]", "m.b", "true", "(a)"})
  void anOperandIsNoCondition(String operand) {
    assertFault(
        "WHERE clause must contain an expression that resolves to a boolean",
        WHERE + operand,
        n(1));
    assertFault(
        "The arguments to AND/OR must be Expressions", WHERE + "a = 1 AND " + operand, n(1));
    assertFault("The argument to NOT must be a Type or Expression", WHERE + "NOT " + operand, n(1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '`',
      value = {
        "n = -n         # -",
        "n = + - + -n   # -",
        "n = 1 + 2      # +",
        "n * 2 = 1      # *",
        "n % 2 = 1      # %",
        "s || 'x' = 'y' # ||",
        "a + 1          # +",
        "a LIKE 'x'     # like",
        "a NOT LIKE 'x' ESCAPE 'y' # like",
        "foo(a LIKE 'x') # like"
      })
  void conditionsTakeNoOtherOperators(String condition, String operator) {
    assertFault(
        "Unsupported operator in Condition Expression. Operator: " + operator, WHERE + condition);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a IN 5", "a IN b", "a IN []", "a NOT IN <<>>"})
  void membershipNeedsValues(String condition) {
    assertFault(
        "IN operator must have a left hand argument of type Variable Reference and right hand"
            + " argument of type Seq with at least one member",
        WHERE + condition);
  }

  @ParameterizedTest
  @CsvSource({
    "INT4, Integer4Type",
    "BIGINT, Integer8Type",
    "DECIMAL, DecimalType",
    "VARCHAR(10), CharacterVaryingType",
    "BAG, BagType"
  })
  void typesThatDynamoDbHasNot(String type, String name) {
    assertFault(
        "Unsupported data type for IS operator: "
            + name
            + ". Supported data types are [MISSING, NULL, BOOLEAN, BLOB, STRING, NUMERIC, STRUCT,"
            + " TUPLE, LIST] at 1:25:2",
        WHERE + "sv IS " + type);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"? IS NULL", "a = 1 IS MISSING", "a IN (1) IS MISSING", "a IS NULL IS NULL"})
  void onlyNamesAndLiteralsHaveTypes(String condition) {
    assertFault(
        "The left hand side argument to IS must be a Variable Reference, Literal, or Path",
        WHERE + condition,
        n(1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "1 IS MISSING           | Operator or function requires a document path; operator or"
            + " function: attribute_not_exists",
        "a = MISSING            | MISSING must be compared using IS operator",
        "m.\"\" = 1             | Path component cannot be an empty string",
        "pk = 1.2.e3            | Unexpected path component at 1:30:3",
        "s = ~1.5~              | Ion Literals are not supported: DECIMAL under key root at 1:29:5",
        "s = ~{a: 1}~           | Ion Literals are not supported: STRUCT under key root at 1:29:8",
        "a IN ((\"pk\", 1))     | Unsupported data type: Id under key root[0] at 1:32:4",
        "a IN ((foo(b), 1))     | Unsupported data type: Call under key root[0] at 1:32:3",
        "a = (SELECT * FROM tbl) | Unsupported token in expression: SELECT at 1:30:6",
        "count(a) = 1           | Unsupported token in expression: count at 1:25:5"
      })
  void otherFaults(String condition, String message) {
    assertFault(message, (WHERE + condition).replace("~", "`"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "a NOT = 1              | Unexpected token after expression",
        "a NOT NOT IN [1]       | Unexpected token after expression",
        "(a NOT = 1)            | Expected RIGHT_PAREN",
        "a IS NOT IN [1]        | Expected type name",
        "a IN ()                | Unexpected term",
        "asc = 1                | Unexpected term",
        "set = 1                | Expected identifier for simple path",
        "date = 'x'             | Expected date string followed by the keyword DATE, found SYMBOL",
        "order = 1              | Unexpected keyword",
        "a LIKE 'x' ESCAPE      | Expected expression after ESCAPE",
        "a = @size              | Identifier must follow @-operator"
      })
  void grammar(String condition, String detail) {
    assertMalformed(detail, WHERE + condition);
  }

  @Test
  void theFirstFaultInTheTextIsTold() {
    String missing = "Number of parameters in request and statement don't match.";
    String operator = "Unsupported operator in Condition Expression. Operator: +";
    String many = " AND " + "NOT ".repeat(300) + "a = 1";
    for (String more : new String[] {"", many}) {
      assertFault(OVERFLOW, WHERE + "b = 1e126 AND c = ?" + more);
      assertFault(missing, WHERE + "c = ? AND b = 1e126" + more);
      assertFault(operator, WHERE + "b = 1 + 1e126" + more);
      assertFault(OVERFLOW, WHERE + "foo(1e126)" + more);
      assertFault("Unrecognized function: foo at 1:25:3", WHERE + "foo(b) AND c = 1e126" + more);
      assertFault(OVERFLOW, WHERE + "1e126 IS INT4" + more);
      assertFault(OVERFLOW, WHERE + "a IN [" + "1,".repeat(100) + "1] AND c = 1e126" + more);
    }
    assertFault(TOO_MANY_OPERATORS, WHERE + "size(b, c) = 1" + many);
  }

  @Test
  void operatorsAreCounted() {
    for (String most :
        new String[] {
          "NOT ".repeat(299) + "a = 1",
          "NOT ".repeat(298) + "a NOT IN [1]",
          "a = 1" + " OR a = 1".repeat(149),
          "size(m) = 1" + " AND size(m) = 1".repeat(99)
        }) {
      bind(WHERE + most);
      assertFault(TOO_MANY_OPERATORS, WHERE + "b = 2 OR c = 3 OR " + most);
    }
  }

  @Test
  void conditionsNest() {
    for (int innermost = 1; innermost <= 2; innermost++) {
      String comparison = "a = " + innermost;
      boolean matches = innermost == 1;
      assertEquals(matches, holds(ITEM, "(".repeat(4000) + comparison + ")".repeat(4000)));
      assertEquals(matches, holds(ITEM, "(a = 1 AND ".repeat(95) + comparison + ")".repeat(95)));
      assertEquals(
          !matches, holds(ITEM, "NOT (a = 3 OR ".repeat(47) + comparison + ")".repeat(47)));
    }
  }
}
