package dev.partita.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.storage.DamagedFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortedLoadTest extends TransactionEvaluation {
  private final List<String> names =
      new ArrayList<>(
          IntStream.range(0, 20)
              .mapToObj(number -> "k" + number)
              .sorted(Comparator.comparing(name -> key(name), Arrays::compareUnsigned))
              .toList());

  /** Loads all names unless they exist, and returns those that were not written. */
  private List<String> load() {
    List<TransactionItem> items = names.stream().map(name -> item(name, IF_ABSENT)).toList();
    var applied =
        (Outcome.ItemsApplied) outcome(callback -> new GroupCommand.ApplyItems(items, 1, callback));
    return IntStream.range(0, names.size())
        .filter(index -> !(applied.items().get(index) instanceof Outcome.Applied))
        .mapToObj(names::get)
        .toList();
  }

  @Test
  void readsNoItemOfAnEmptyRange() {
    List<byte[]> reads = new ArrayList<>();
    store.simulateCache(_ -> false, reads::add);
    assertEquals(List.of(), load());
    assertEquals(0, reads.size());
    assertEquals(names, load());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 7, 19})
  void findsAnItemAnywhereInTheRange(int index) {
    put(names.get(index), "old");
    assertEquals(List.of(names.get(index)), load());
  }

  @Test
  void doesNotSeekOverTombstones() {
    put(names.get(7), "old");
    outcome(item(names.get(7), DELETE));
    int cursors = store.cursorCount();
    assertEquals(List.of(), load());
    assertEquals(cursors, store.cursorCount());
  }

  @Test
  void findsAnItemThatIsOutOfOrder() {
    Collections.swap(names, 18, 19);
    put(names.get(18), "old");
    assertEquals(List.of(names.get(18)), load());
  }

  @Test
  void findsAnItemThatTheCommandRepeats() {
    names.add(5, names.get(5));
    assertEquals(List.of(names.get(5)), load());
  }

  @Test
  void readsEachItemIfTheSeekMeetsDamage() {
    put(names.get(3), "old");
    store.afterNextCursor(() -> {
      throw new DamagedFileException("000007.sst", 0, "planted", null);
    });
    assertEquals(List.of(names.get(3)), load());
  }
}
