package dev.partita.engine.group;

import dev.partita.model.AttributeValue;
import dev.partita.model.AttributeValue.NumberValue;
import dev.partita.model.DecimalNumber;
import dev.partita.model.Item;
import dev.partita.model.expression.Condition;
import dev.partita.model.expression.ExpressionBinding;
import dev.partita.model.expression.ExpressionCompiler;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes of which tests are made. */
public final class TestWrites {
  private static final ExpressionCompiler COMPILER = new ExpressionCompiler(64);

  /** The attribute that {@link #COUNT} counts in. */
  public static final String COUNTER = "n";

  public static final ItemWrite DELETE = new ItemWrite.Delete(null);

  /** Looks at an item. */
  public static final ItemWrite KEEP =
      new ItemWrite.Check(condition("attribute_not_exists(nowhere)"));

  /** Its condition never holds. */
  public static final ItemWrite FAIL = new ItemWrite.Check(condition("attribute_exists(nowhere)"));

  /** Adds 1 to the counter of an item, which it makes if there is none. */
  public static final ItemWrite COUNT = add(1, null);

  /** No item takes it. */
  public static final ItemWrite REFUSED =
      new ItemWrite.Update(Item.EMPTY, binding(null).update("SET n = nowhere"), null, List.of());

  private TestWrites() {}

  public static ItemWrite put(Item item) {
    return new ItemWrite.Put(item, null);
  }

  /** Puts an item where there is none with this attribute. */
  public static ItemWrite putIfAbsent(Item item, String attribute) {
    return new ItemWrite.Put(item, condition("attribute_not_exists(" + attribute + ")"));
  }

  /** Adds to the counter. */
  public static ItemWrite add(int number) {
    return add(number, null);
  }

  /** Takes 1 from a counter that is above 1. */
  public static ItemWrite takeOne() {
    return add(-1, binding(Map.of(":one", number(1))).condition("n > :one"));
  }

  /** Deletes an item whose counter is 1. */
  public static ItemWrite takeLast() {
    return new ItemWrite.Delete(binding(Map.of(":one", number(1))).condition("n = :one"));
  }

  /** The text of the attribute v, or as many x as were counted. */
  public static String valueOf(StoredItem stored) {
    return switch (stored.item().get(COUNTER)) {
      case NumberValue(DecimalNumber count) -> "x".repeat(count.toBigDecimal().intValueExact());
      case null, default ->
          stored.item().get("v") instanceof AttributeValue.StringValue(String text) ? text : "none";
    };
  }

  private static ItemWrite add(int number, @Nullable Condition condition) {
    return new ItemWrite.Update(
        Item.EMPTY,
        binding(Map.of(":number", number(number))).update("ADD n :number"),
        condition,
        List.of());
  }

  private static Condition condition(String text) {
    return binding(null).condition(text);
  }

  private static ExpressionBinding binding(@Nullable Map<String, AttributeValue> values) {
    return COMPILER.bind(null, values);
  }

  private static AttributeValue number(int number) {
    return new NumberValue(DecimalNumber.of(number));
  }
}
