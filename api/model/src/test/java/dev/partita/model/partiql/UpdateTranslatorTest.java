package dev.partita.model.partiql;

import static dev.partita.model.Values.item;
import static dev.partita.model.Values.l;
import static dev.partita.model.Values.n;
import static dev.partita.model.partiql.Statements.assertFault;
import static dev.partita.model.partiql.Statements.bind;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The values allowed in SET, and the messages and order with which AWS refuses others. */
class UpdateTranslatorTest {
  private static final String OVERFLOW =
      "Number overflow. Attempting to store a number with magnitude larger than supported range"
          + " under root";
  private static final String NOT_ALLOWED =
      "The function is not allowed in an update expression; function: ";

  private static AttributeValue set(String value) {
    Item item = item("a", n(1), "b", n(2), "l", l(n(1)));
    BoundStatement.Update update =
        assertInstanceOf(
            BoundStatement.Update.class, bind("UPDATE tbl SET a = " + value + " WHERE pk = 'x'"));
    AttributeValue made = update.update().apply(item, Item.EMPTY).get("a");
    return made == null ? AttributeValue.NullValue.NULL : made;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "(a + 1) + 1                     | 3",
        "1 + (a + 1)                     | 3",
        "(a + 1) - (a - 1)               | 2",
        "((a + 1) + 1) + 1               | 4",
        "(if_not_exists(a, 0) + 1) + 1   | 3",
        "if_not_exists(q, (a + 1) + 1)   | 3",
        "if_not_exists(a, if_not_exists(b, 7)) | 1",
        "if_not_exists(a, 0) + if_not_exists(b, 0) | 3"
      })
  void arithmeticNests(String value, int result) {
    assertEquals(n(result), set(value));
  }

  @Test
  void listsNest() {
    assertEquals(l(n(1), n(3)), set("list_append(if_not_exists(l, []), [3])"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "size(m)",
        "SIZE(m)",
        "size()",
        "size(m, 1)",
        "1 + size(m)",
        "(size(m))",
        "if_not_exists(size(m))",
        "upper(size(m))",
        "size(m), b = upper(m)",
        "1, a = size(m)",
        "size(m), c = ?"
      })
  void functionsOfConditionsAreNotAllowed(String value) {
    assertFault(NOT_ALLOWED + "size", "UPDATE tbl SET a = " + value + " WHERE pk = 'x'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "UPPER(m)                     | Unrecognized function: upper at 1:20:5",
        "substring(m, 1)              | Unrecognized function: substring at 1:20:9",
        "trim(m)                      | Unrecognized function: trim at 1:20:4",
        "size(upper(m))               | Unrecognized function: upper at 1:25:5",
        "if_not_exists(a, set_add(a, <<1>>)) | Unrecognized function: set_add at 1:37:7",
        "COUNT(m)                     | Unsupported token in expression: count at 1:20:5",
        "nullif(1, m)                 | Unsupported token in expression: UNKNOWN at 1:20:6",
        "coalesce(m, 1)               | Unsupported token in expression: UNKNOWN at 1:28:1",
        "if_not_exists(1)             | Incorrect number of operands for operator or function;"
            + " operator or function: if_not_exists, number of operands: 1",
        "if_not_exists(1, a)          | Operator or function requires a document path; operator or"
            + " function: if_not_exists",
        "list_append()                | Incorrect number of operands for operator or function;"
            + " operator or function: list_append, number of operands: 0",
        "-b                           | Incorrect number of operands for operator or function;"
            + " operator or function: -, number of operands: 1",
        "b IS NULL                    | IS operator is not supported in update expressions"
      })
  void faultsOfValues(String value, String message) {
    assertFault(message, "UPDATE tbl SET a = " + value + " WHERE pk = 'x'");
  }

  @Test
  void theConditionComesFirst() {
    String set = "UPDATE tbl SET a = size(m) WHERE pk = 'x' AND ";
    assertFault(
        "Incorrect operand type for operator or function; operator or function: <, operand type:"
            + " BOOL",
        set + "x < true");
    assertFault("Unrecognized function: lower at 1:47:5", set + "lower(x) = 1");
    assertFault(OVERFLOW, "UPDATE tbl SET a = 1 + 1e126, b = size(m) WHERE pk = 'x'");
    assertFault("Aliasing is not supported", "UPDATE tbl x SET a = size(m) WHERE pk = 'x'");
  }

  @Test
  void manyAttributesCanBeSet() {
    StringBuilder text = new StringBuilder("UPDATE tbl SET x = 1");
    for (int i = 0; i < 400; i++) {
      text.append(", x").append(i).append(" = ").append(i);
    }
    BoundStatement.Update update =
        assertInstanceOf(BoundStatement.Update.class, bind(text + " WHERE pk = 'x'"));
    Item updated = update.update().apply(item("a", n(1)), Item.EMPTY);
    assertEquals(n(1), updated.get("x"));
    for (int i = 0; i < 400; i++) {
      assertEquals(n(i), updated.get("x" + i));
    }
  }
}
