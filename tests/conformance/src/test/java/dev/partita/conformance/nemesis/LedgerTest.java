package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.conformance.nemesis.ClockHistory.Period;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The checker of restores rejects each kind of wrong table. */
class LedgerTest {
  private static final Period BEFORE = new Period(0, 0);
  private static final Period AFTER = new Period(Long.MAX_VALUE, Long.MAX_VALUE);

  private final Ledger ledger = new Ledger();

  LedgerTest() {
    ledger.append(_ -> {});
    ledger.append(_ -> {});
  }

  private static Map<String, Integer> tableAfter(int version) {
    Map<String, Integer> items = new HashMap<>();
    IntStream.range(0, 8).forEach(key -> items.put("k" + key, version));
    IntStream.rangeClosed(1, version).forEach(each -> items.put("receipt" + each, each));
    return items;
  }

  private void assertRejected(Map<String, Integer> items, Period period) {
    ledger.check("right", tableAfter(2), AFTER);
    assertThrows(AssertionError.class, () -> ledger.check("wrong", items, period));
  }

  @Test
  void missingWrite() {
    assertRejected(tableAfter(1), AFTER);
  }

  @Test
  void laterWrite() {
    assertRejected(tableAfter(2), BEFORE);
  }

  @Test
  void partialTransaction() {
    Map<String, Integer> items = tableAfter(2);
    items.put("k5", 1);
    assertRejected(items, AFTER);
  }
}
