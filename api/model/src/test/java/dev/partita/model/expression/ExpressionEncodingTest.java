package dev.partita.model.expression;

import static dev.partita.model.Values.b;
import static dev.partita.model.Values.item;
import static dev.partita.model.Values.l;
import static dev.partita.model.Values.m;
import static dev.partita.model.Values.map;
import static dev.partita.model.Values.n;
import static dev.partita.model.Values.s;
import static dev.partita.model.Values.ss;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.model.api.AttributeAction;
import dev.partita.model.api.AttributeValueUpdate;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ExpressionEncodingTest {
  private static final Map<String, AttributeValue> VALUES =
      map(
          ":one",
          n(1),
          ":two",
          n(2),
          ":s",
          s("é"),
          ":l",
          l(n(1), s("x")),
          ":set",
          ss("x", "y"),
          ":b",
          b(1, 2),
          ":m",
          m("k", l(n(3))),
          ":type",
          s("N"));
  private static final List<Item> ITEMS =
      List.of(
          Item.EMPTY,
          item("a", n(1), "b", m("c", l(n(1), n(2))), "tags", ss("x"), "l", l(n(3)), "s", s("é!")),
          item("a", s("é"), "b", l(n(1)), "tags", ss("y", "z"), "l", l(), "s", b(1, 2, 3)));

  private static final List<String> CONDITIONS =
      List.of(
          "a = :one",
          "a <> :one AND a < :two OR a <= :two AND NOT (a > :one OR a >= :two)",
          "a BETWEEN :one AND :two",
          "a IN (:one, :two, s, b.c[1])",
          "attribute_exists(b.c[0]) OR attribute_not_exists(b.c)",
          "attribute_type(a, :type)",
          "begins_with(s, :s) OR begins_with(s, :b)",
          "contains(tags, s) OR contains(l, :one) OR contains(b, :m)",
          "size(b.c) = :two OR size(s) > size(l)");

  private static final List<String> UPDATES =
      List.of(
          "SET a = :one",
          "SET a = if_not_exists(a, :one) + :two, b.c[1] = list_append(l, :l) REMOVE x, y.z[3]",
          "SET a = :two - :one, n = l",
          "ADD a :two, tags :set DELETE more :set",
          "REMOVE b.c[0], b.c[7]");

  private static Condition condition(String text) {
    return Expressions.bind(null, VALUES).condition(text);
  }

  private static Update update(String text) {
    return Expressions.bind(null, VALUES).update(text);
  }

  @Test
  void aConditionMeansTheSameOnAnotherNode() {
    for (String text : CONDITIONS) {
      assertSame(condition(text));
    }
    assertSame(new Conditions.LegacyFilter(condition(CONDITIONS.getFirst())));
    assertSame(
        new Conditions.Compare(
            Comparator.EQUAL,
            new Operand.Truth(condition(CONDITIONS.getFirst())),
            new Operand.Literal(AttributeValue.BooleanValue.TRUE)));
  }

  private static void assertSame(Condition condition) {
    assertEquals(condition, ExpressionDecoder.condition(ExpressionEncoder.encode(condition)));
  }

  @Test
  void anUpdateDoesTheSameOnAnotherNode() {
    for (String text : UPDATES) {
      assertSame(update(text));
    }
    assertSame(Update.none());
    Map<String, AttributeValueUpdate> legacy = new LinkedHashMap<>();
    legacy.put("l", new AttributeValueUpdate(l(n(9)), AttributeAction.ADD));
    legacy.put("tags", new AttributeValueUpdate(ss("x"), AttributeAction.DELETE));
    legacy.put("a.b", new AttributeValueUpdate(n(1), AttributeAction.PUT));
    legacy.put("a", new AttributeValueUpdate(null, AttributeAction.DELETE));
    assertSame(LegacyUpdates.of(legacy));
  }

  private static void assertSame(Update update) {
    byte[] encoded = ExpressionEncoder.encode(update);
    Update decoded = ExpressionDecoder.update(encoded);
    assertArrayEquals(encoded, ExpressionEncoder.encode(decoded));
    assertEquals(update.createsItem(), decoded.createsItem());
    for (Item item : ITEMS) {
      assertEquals(result(update, item), result(decoded, item));
      assertEquals(update.touched(item), decoded.touched(item));
    }
  }

  private static Object result(Update update, Item item) {
    try {
      return update.apply(item, Item.EMPTY);
    } catch (ExpressionException refused) {
      return String.valueOf(refused.getMessage());
    }
  }

  private static final List<Projection> PROJECTIONS =
      List.of(
          Projection.all(),
          Projection.ofAttributes(List.of("tags", "a", "nothing")),
          Expressions.bind(null, null).projection("b.c[1], s, b.c[0], l[0]"),
          Projection.ofColumns(
              List.of(
                  new Projection.Column("x", new Path("b", List.of(new PathElement.Name("c")))),
                  new Projection.Column("x", new Path("a", List.of())))));

  @Test
  void aProjectionKeepsTheSameOnAnotherNode() {
    for (Projection projection : PROJECTIONS) {
      Projection decoded = ExpressionDecoder.projection(ExpressionEncoder.encode(projection));
      assertEquals(projection.isAll(), decoded.isAll());
      for (Item item : ITEMS) {
        assertEquals(
            List.copyOf(projection.project(item).attributes().entrySet()),
            List.copyOf(decoded.project(item).attributes().entrySet()));
      }
    }
  }

  @Test
  void damagedProjectionsAreRefusedOrStillProjections() {
    Random random = new Random(50);
    for (int round = 0; round < 20_000; round++) {
      byte[] bytes = ExpressionEncoder.encode(PROJECTIONS.get(random.nextInt(PROJECTIONS.size())));
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
      try {
        assertNotNull(ExpressionDecoder.projection(bytes));
      } catch (IllegalArgumentException refused) {
        // As it must be.
      }
    }
  }

  @Test
  void damagedBytesAreRefusedOrStillAnExpression() {
    long seed = 20_261_217;
    Random random = new Random(seed);
    for (int round = 0; round < 40_000; round++) {
      boolean isUpdate = random.nextBoolean();
      List<String> texts = isUpdate ? UPDATES : CONDITIONS;
      String text = texts.get(random.nextInt(texts.size()));
      byte[] bytes =
          isUpdate
              ? ExpressionEncoder.encode(update(text))
              : ExpressionEncoder.encode(condition(text));
      for (int damage = random.nextInt(3); damage >= 0; damage--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
      }
      bytes = random.nextInt(4) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes;
      try {
        if (isUpdate) {
          ExpressionDecoder.update(bytes);
        } else {
          ExpressionDecoder.condition(bytes);
        }
      } catch (IllegalArgumentException refused) {
        // This is the expected exception.
      } catch (RuntimeException | StackOverflowError | OutOfMemoryError wrong) {
        throw new AssertionError("seed " + seed + " round " + round + ": " + text, wrong);
      }
    }
  }

  @Test
  void deepNestingIsRefusedBeforeTheStackEnds() {
    byte[] bytes = new byte[1 << 20];
    Arrays.fill(bytes, (byte) ExpressionEncoder.NOT);
    bytes[0] = ExpressionEncoder.VERSION;
    assertThrows(IllegalArgumentException.class, () -> ExpressionDecoder.condition(bytes));
  }
}
