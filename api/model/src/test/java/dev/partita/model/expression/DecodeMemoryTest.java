package dev.partita.model.expression;

import static dev.partita.model.Values.item;
import static dev.partita.model.Values.n;
import static dev.partita.model.Values.s;
import static dev.partita.model.Values.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.model.Item;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DecodeMemoryTest {
  private static final Item SMALL = stored(item("a", s("text")));
  private static final Item LARGE = stored(item("a", s("x".repeat(100_000))));

  /** It claims a size that takes all memory. */
  private static final Item HUGE =
      Item.ofEncoded(LARGE.encoded(), 0, LARGE.encoded().length, Integer.MAX_VALUE);

  static List<Function<Item, Object>> evaluations() {
    Condition condition = Expressions.bind(null, null).condition("attribute_exists(a)");
    Update update = Expressions.bind(null, null).update("SET b = a");
    Projection columns =
        Projection.ofColumns(List.of(new Projection.Column("a", new Path("a", List.of()))));
    return List.of(
        condition::matches,
        item -> condition.matches(item, new EvaluationCost()),
        item -> FalseClause.of(condition, item),
        item -> update.apply(item, Item.EMPTY),
        item -> String.valueOf(update.touched(item)),
        Projection.ofAttributes(List.of("a"))::project,
        columns::project);
  }

  @ParameterizedTest
  @MethodSource("evaluations")
  void onlyLargeItemsWaitForMemory(Function<Item, Object> evaluation)
      throws ExecutionException, InterruptedException {
    Object expected = evaluation.apply(LARGE);
    FutureTask<Object> large = new FutureTask<>(() -> evaluation.apply(LARGE));
    try (var _ = DecodeMemory.reserve(HUGE)) {
      Thread thread = Thread.ofPlatform().start(large);
      while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
        Thread.onSpinWait();
      }
      var _ = evaluation.apply(SMALL);
      assertFalse(large.isDone());
    }
    assertEquals(expected, large.get());
  }

  @Test
  void aFailedEvaluationReturnsItsMemory() {
    Update invalid = Expressions.bind(null, Map.of(":n", n(1))).update("SET a = a + :n");
    for (int round = 0; round < 2; round++) {
      assertThrows(ExpressionException.class, () -> invalid.apply(HUGE, Item.EMPTY));
    }
  }
}
