package dev.partita.model.expression;

import static dev.partita.model.Values.item;
import static dev.partita.model.Values.l;
import static dev.partita.model.Values.n;
import static dev.partita.model.Values.s;
import static dev.partita.model.Values.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EvaluatedItemTest {
  private static final int ELEMENTS = 100_000;

  private final ExpressionCompiler compiler = new ExpressionCompiler(10);

  private Condition bind(String text, Map<String, AttributeValue> values) {
    return compiler.bind(null, values).condition(text);
  }

  private static Map<String, AttributeValue> values(int count, int first) {
    return IntStream.range(0, count)
        .boxed()
        .collect(Collectors.toMap(i -> ":v" + i, i -> n(first + i)));
  }

  private static String anyOf(int count, String form) {
    return IntStream.range(0, count)
        .mapToObj(i -> form.replace("?", ":v" + i))
        .collect(Collectors.joining(" OR "));
  }

  private static Item longList() {
    List<AttributeValue> elements = new ArrayList<>();
    for (int i = 0; i < ELEMENTS; i++) {
      elements.add(n(i % 10));
    }
    return stored(item("l", l(elements.toArray(AttributeValue[]::new))));
  }

  /** The first search reads the list once, and building the sets reads it a second time. */
  @Test
  void aListThatIsSearchedAgainAndAgainIsReadTwice() {
    EvaluationCost once = new EvaluationCost();
    assertFalse(bind("contains(l, :v0)", values(1, 100)).matches(longList(), once));
    EvaluationCost often = new EvaluationCost();
    Condition condition = bind(anyOf(180, "contains(l,?)"), values(180, 100));
    assertFalse(condition.matches(longList(), often));
    assertEquals(2 * once.bytes(), often.bytes());
    assertTrue(bind(anyOf(180, "contains(l,?)"), values(180, -171)).matches(longList()));
  }

  @Test
  void anExpressionThatLooksThroughALargeItemAgainAndAgainIsRefused() {
    Item large = stored(item("t", s("x".repeat(400_000))));
    Map<String, AttributeValue> values =
        IntStream.range(0, 180)
            .boxed()
            .collect(Collectors.toMap(i -> ":v" + i, i -> s("word" + i)));
    assertFalse(bind(anyOf(60, "contains(t, ?)"), firstOf(values, 60)).matches(large));
    Condition endless = bind(anyOf(180, "contains(t,?)"), values);
    assertThrows(ExpressionException.class, () -> endless.matches(large));
    assertFalse(endless.matches(stored(item("t", s("x".repeat(4_000))))));
  }

  private static Map<String, AttributeValue> firstOf(
      Map<String, AttributeValue> values, int count) {
    Map<String, AttributeValue> first = new LinkedHashMap<>(values);
    first.keySet().removeIf(name -> Integer.parseInt(name.substring(2)) >= count);
    return first;
  }

  @Test
  void anUpdateThatRepeatsALongListIsRefusedBeforeItTakesTheMemory() {
    String text =
        "SET "
            + IntStream.range(0, 180)
                .mapToObj(i -> "a" + i + "=list_append(l,l)")
                .collect(Collectors.joining(","));
    Update update = compiler.bind(null, null).update(text);
    assertThrows(ExpressionException.class, () -> update.apply(longList(), Item.EMPTY));
  }

  /** Reads more attributes than are looked up one by one, and some that are missing. */
  @Test
  void aLargeItemAnswersAsASmallOne() {
    Map<String, AttributeValue> attributes = new LinkedHashMap<>();
    for (int i = 0; i < 20; i += 2) {
      attributes.put("a" + i, n(i));
    }
    Item small = stored(Item.of(new LinkedHashMap<>(attributes)));
    attributes.put("padding", s("x".repeat(10_000)));
    Item large = stored(Item.of(attributes));
    for (int i = 0; i < 20; i++) {
      for (String form :
          List.of("attribute_exists(a%d)", "a%d = :v0", "attribute_not_exists(a%d)")) {
        StringBuilder text = new StringBuilder("a1 = :v0");
        for (int other = 0; other <= i; other++) {
          text.append(" OR ").append(form.formatted(other));
        }
        Condition condition = bind(text.toString(), values(1, i));
        assertEquals(condition.matches(small), condition.matches(large), text::toString);
      }
    }
  }
}
