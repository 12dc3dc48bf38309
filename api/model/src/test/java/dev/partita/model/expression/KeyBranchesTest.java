package dev.partita.model.expression;

import static dev.partita.model.Values.item;
import static dev.partita.model.Values.map;
import static dev.partita.model.Values.n;
import static dev.partita.model.Values.s;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.model.KeyType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyBranchesTest {
  private static final KeySchema COMPOSITE =
      new KeySchema(
          new KeyAttribute("p", KeyType.HASH, AttributeType.S),
          new KeyAttribute("c", KeyType.RANGE, AttributeType.S));
  private static final KeySchema SIMPLE =
      new KeySchema(new KeyAttribute("p", KeyType.HASH, AttributeType.S), null);
  private static final Map<String, AttributeValue> VALUES =
      map(":a", s("a"), ":b", s("b"), ":d", s("d"), ":t", s("S"), ":one", n(1));

  private static Condition condition(String text) {
    return Expressions.bind(null, VALUES).condition(text);
  }

  /**
   * A short form of the reads: partition, conditions on the sort key, attributes in the other
   * conditions.
   */
  private static @Nullable String reads(KeySchema schema, String text) {
    return shown(KeyBranches.of(condition(text), schema));
  }

  private static @Nullable String shown(@Nullable List<KeyBranch> reads) {
    if (reads == null) {
      return null;
    }
    List<String> shown = new ArrayList<>();
    for (KeyBranch read : reads) {
      StringBuilder line = new StringBuilder(text(read.partitionKey()));
      for (SortKeyCondition sort : read.sortKey()) {
        line.append(' ').append(text(sort));
      }
      Condition filter = read.filter();
      if (filter != null) {
        line.append(" +").append(String.join(" ", filter.topLevelAttributes()));
      }
      shown.add(line.toString());
    }
    return String.join(" / ", shown);
  }

  private static String text(AttributeValue value) {
    return value instanceof AttributeValue.StringValue(String text) ? text : value.toString();
  }

  private static String text(SortKeyCondition condition) {
    return switch (condition) {
      case SortKeyCondition.Equal(AttributeValue value) -> "=" + text(value);
      case SortKeyCondition.Less(AttributeValue value) -> "<" + text(value);
      case SortKeyCondition.LessOrEqual(AttributeValue value) -> "<=" + text(value);
      case SortKeyCondition.Greater(AttributeValue value) -> ">" + text(value);
      case SortKeyCondition.GreaterOrEqual(AttributeValue value) -> ">=" + text(value);
      case SortKeyCondition.Between(AttributeValue low, AttributeValue high) ->
          text(low) + ".." + text(high);
      case SortKeyCondition.BeginsWith(AttributeValue prefix) -> text(prefix) + "*";
    };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "p = :a                                       | a",
        ":a = p                                       | a",
        "p = :a AND p = :a                            | a",
        "p IN (:a, :b)                                | a / b",
        "p = :a AND c = :b                            | a =b",
        ":b > c AND p = :a                            | a <b",
        "p = :a AND c <= :b                           | a <=b",
        "p = :a AND c > :b                            | a >b",
        "p = :a AND c >= :b                           | a >=b",
        "p = :a AND c BETWEEN :a AND :b               | a a..b",
        "p = :a AND begins_with(c, :b)                | a b*",
        "p = :a AND (c = :b AND c = :b OR c = :d)     | a =b / a =d",
        "p = :a AND c IN (:b, :d)                     | a =b / a =d",
        "p IN (:a, :b) AND c IN (:b, :d)              | a =b / a =d / b =b / b =d",
        "p = :a AND x = :b                            | a +x",
        "p = :a AND x = :b AND y < :one               | a +x y",
        "(p = :a AND c = :b) AND x = :d               | a =b +x",
        "p = :a AND (x = :b OR y = :d)                | a +x y",
        "p = :a AND NOT (x = :b OR y = :d)            | a +x y",
        "p = :a AND (c = :b OR x = :d)                | a =b / a +x",
        "p = :a AND (c < :b OR c > :b)                | a <b / a >b",
        "p = :a AND (c = :b OR x = :d) AND y = :d     | a =b +y / a +x y",
        "p = :a OR p = :b                             | a / b",
        "p = :a AND x = :a OR p = :b AND c = :a       | a +x / b =a",
        "p = :a AND x IN (:a, :b)                     | a +x"
      })
  void takesApart(String text, String expected) {
    assertEquals(expected, reads(COMPOSITE, text));
  }

  /** AWS reads everything for these. Matching items are in the collections on the right. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "x = :a                                       |",
        "p > :a                                       |",
        "p <> :a                                      |",
        "NOT p = :a                                   |",
        "begins_with(p, :a)                           |",
        "p BETWEEN :a AND :b                          |",
        "c = :a                                       |",
        "p = x                                        |",
        "p IN (:a, x)                                 |",
        "p.x = :a                                     |",
        "p = :a OR c = :b                             |",
        "p = :a OR x = :b                             |",
        "p = :a AND p = :b                            |",
        "p = :one AND c > :a AND c < :b               |",
        "p = :a AND (p = :b OR x = :a)                | a +p x",
        "p = :a AND (p = :b OR p = :a)                | a +p",
        "p = :a AND p > :b                            | a +p",
        "p = :a AND c > :a AND c < :b                 | a >a <b +p c",
        "(p = :a AND c > :a) AND (c < :b AND x = :a)  | a >a <b +p c x",
        "p = :a AND c > :one AND c < :b               | a <b +p c",
        "p = :a AND c <> :b                           | a +p c",
        "p = :a AND NOT c = :b                        | a +p c",
        "p = :a AND contains(c, :b)                   | a +p c",
        "p = :a AND c > :a AND NOT c IN (:a, :b)      | a >a +p c",
        "p = :a AND (x = :a OR c <> :b)               | a +p x c",
        "p = :a AND c.x = :b                          | a +p c",
        "p = :a AND c = x OR x = :b                   |",
        "p = :a AND (c = :a OR x = :a) AND (c = :b OR x = :b)     | a +p c x",
        "p = :a AND c <> :b OR p = :b AND c = :a      | a +p c / b +p c"
      })
  void readsEverything(String text, @Nullable String enclosing) {
    assertNull(reads(COMPOSITE, text));
    assertEquals(enclosing, shown(KeyBranches.enclosing(condition(text), COMPOSITE)));
  }

  /** Comparisons and negations next to a partition key. The sort key is reported first. */
  @ParameterizedTest
  @CsvSource({
    "p = :a AND c = x, c",
    "p = :a AND x > p, p",
    "p = :a OR p = :b AND p = c, c",
    "p = :a AND (x = :a OR NOT c = :b), c"
  })
  void keysAreNotFiltered(String text, String named) {
    ExpressionException thrown = assertThrows(ExpressionException.class, () -> of(text));
    assertEquals(
        "Filter Expression can only contain non-primary key attributes: Primary key attribute: "
            + named,
        thrown.getMessage());
  }

  @Test
  void withoutSortKeyEverythingElseIsRest() {
    assertEquals("a +c", reads(SIMPLE, "p = :a AND c = :b"));
    assertEquals("a +c x", reads(SIMPLE, "p = :a AND (c = :b OR x = :d)"));
  }

  @Test
  void theRestIsWhatTheKeyDoesNotSay() {
    List<KeyBranch> reads = of("p = :a AND (c = :b AND x = :b OR y = :d)");
    assertEquals(2, reads.size());
    Condition first = reads.get(0).filter();
    Condition second = reads.get(1).filter();
    assertEquals(true, first != null && first.matches(item("x", s("b"))));
    assertEquals(false, first != null && first.matches(item("y", s("d"))));
    assertEquals(true, second != null && second.matches(item("y", s("d"))));
  }

  private static List<KeyBranch> of(String text) {
    return Objects.requireNonNull(KeyBranches.of(condition(text), COMPOSITE));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "p = :a AND x = :b                       | x",
        "p IN (:a, :b) AND x = :b AND y = :a     | x y",
        "p = :a AND (c = :b AND x = :b OR c = :d) AND y = :a | y",
        "p = :a AND x = :b OR p = :b AND x = :b  |"
      })
  void readsShareWhatStandsBesideThem(String text, @Nullable String attributes) {
    Condition shared = KeyBranch.sharedFilter(of(text));
    assertEquals(attributes, shared == null ? null : String.join(" ", shared.topLevelAttributes()));
  }

  /** These have 2^60 alternatives. */
  @Test
  void manyPairsAreNotMultipliedOut() {
    String different = "p = :a AND (x = :a OR c = :b)" + " AND (x = :a OR c = :a)".repeat(59);
    assertNull(KeyBranches.of(condition(different), COMPOSITE));
    assertEquals(200, of("p = :a" + " AND (c = :a OR x = :b)".repeat(60)).size());
  }

  @ParameterizedTest
  @CsvSource({
    "p = :one, p",
    "p = :one AND c = :a, p",
    "p = :one AND c = :one, c",
    "p = :a AND c = :one, c",
    "p = :a AND c > :one, c",
    "p = :a AND c BETWEEN :one AND :one, c",
    "p = :a AND (c = :one OR x = :a), c",
    "p = :one OR x = :a, p",
    "'p IN (:a, :one) OR x = :a', p"
  })
  void typesMustBeThoseOfTheKey(String text, String name) {
    Expressions.assertFault(
        "Key attribute's data type should match its data type in table's schema: Key " + name,
        () -> KeyBranches.of(condition(text), COMPOSITE));
  }

  /** AWS stops at the first alternative for which it reads everything. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "c = :one",
        "x = :a OR p = :one",
        "p = :a OR c = :one",
        "p = :a AND (p = :one OR x = :a)",
        "p = :a AND c = :one AND p = :one",
        "p = :a AND c = :a AND c = :one"
      })
  void otherTypesAreNotLookedAt(String text) {
    assertNull(KeyBranches.of(condition(text), COMPOSITE));
  }
}
