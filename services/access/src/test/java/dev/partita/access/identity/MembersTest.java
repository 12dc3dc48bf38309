package dev.partita.access.identity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class MembersTest {
  private static Members parse(String json) throws CommandException {
    return new Members(json.replace('\'', '"').getBytes(UTF_8), List.of("A", "Tags"));
  }

  private static Members with(String value) throws CommandException {
    return parse("{'A':" + value + ",'Tags':" + value + "}");
  }

  private static void assertRejected(String start, Executable read) {
    String message = assertThrows(CommandException.class, read).getMessage();
    assertTrue(message.startsWith(start), message);
  }

  @Test
  void acceptsOnlyOneObjectWithDistinctKnownMembers() throws CommandException {
    assertFalse(parse("").has("A"));
    for (String json : List.of("{", "{}{}", "{'A':1,'A':1}", "{'A':{'x':1,'x':2}}", "[1,")) {
      assertRejected("the body is not valid JSON", () -> parse(json));
    }
    for (String json : List.of(" ", "null", "[]", "1")) {
      assertRejected("the body must be a JSON object", () -> parse(json));
    }
    assertRejected("unknown member B; known are [A, Tags]", () -> parse("{'B':null}"));
  }

  @Test
  void aNullMemberIsAbsent() throws CommandException {
    Members members = with("null");
    assertRejected("A is missing", () -> members.text("A"));
    assertTrue(members.bool("A", true));
    assertEquals(7, members.number("A", 1, 2, 7));
    assertNull(members.tags());
    assertEquals(Map.of(), members.lists("A"));
  }

  @Test
  void convertsNoValue() throws CommandException {
    assertRejected("A must be a string", () -> with("1").text("A"));
    assertRejected("A must be true or false", () -> with("'true'").bool("A", true));
    assertEquals(2, with("2").number("A", 1, 2, 0));
    for (String value : List.of("'1'", "1.0", "0", "3", "4294967297")) {
      assertRejected("A must be a number from 1 to 2", () -> with(value).number("A", 1, 2, 0));
    }
    assertEquals(Map.of("k", "v"), with("{'k':'v'}").tags());
    assertRejected("Tags must be an object of at most 50", () -> with("[]").tags());
    for (String value : List.of("{'k':1}", "{'k':null}", "{'k':'','K':''}", "{'':''}")) {
      assertRejected("tags need distinct keys", () -> with(value).tags());
    }
    assertEquals(Map.of("k", List.of("v")), with("{'k':['v']}").lists("A"));
    for (String value : List.of("[]", "{'k':'v'}", "{'k':null}", "{'k':[null]}", "{'k':[1]}")) {
      assertRejected("A must be an object whose values are lists", () -> with(value).lists("A"));
    }
  }

  @Test
  void writesIndentedJsonWithNulls() {
    Map<String, Object> members =
        Members.object("Z", List.of(1, 2L, 0.5f, BigDecimal.TEN), "N", null, "S", Set.of("é😀\n"));
    assertEquals(
        """
        {
          "Z" : [ 1, 2, 0.5, 10 ],
          "N" : null,
          "S" : [ "é😀\\n" ]
        }
        """,
        new String(Members.json(members), UTF_8));
  }
}
