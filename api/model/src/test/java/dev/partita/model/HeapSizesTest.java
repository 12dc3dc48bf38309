package dev.partita.model;

import static dev.partita.model.Values.b;
import static dev.partita.model.Values.bool;
import static dev.partita.model.Values.bs;
import static dev.partita.model.Values.item;
import static dev.partita.model.Values.l;
import static dev.partita.model.Values.m;
import static dev.partita.model.Values.n;
import static dev.partita.model.Values.ns;
import static dev.partita.model.Values.s;
import static dev.partita.model.Values.ss;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class HeapSizesTest {
  private static final int COUNT = 2_000;

  static AttributeValue[] shapes() {
    return new AttributeValue[] {
      s("a"),
      s("x".repeat(1000)),
      n(123_456),
      n("1.5"),
      b(1),
      l(n(1)),
      l(n(1), n(2), n(3), n(4), n(5), n(6), n(7), n(8), n(9)),
      m("a", n(1)),
      m("a", n(1), "b", n(2)),
      m("a", s("x"), "b", s("y"), "c", m("d", l(bool(true)))),
      ss("a"),
      ss("a", "b", "c"),
      ns("1"),
      ns("1000001", "1000002", "1000003", "1000004"),
      bs(new int[] {1}, new int[] {2}),
    };
  }

  /**
   * Decodes a list of many such values and compares the estimate with what that allocated; nearly
   * all of it is kept.
   */
  @ParameterizedTest
  @MethodSource("shapes")
  void valuesTakeAboutWhatTheJvmAllocates(AttributeValue shape) {
    byte[] encoded =
        item("v", new AttributeValue.ListValue(Collections.nCopies(COUNT, shape))).encoded();
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    AttributeValue value = Objects.requireNonNull(Item.ofEncoded(encoded).get("v"));
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;
    long estimated = HeapSizes.of(value);
    assertTrue(
        estimated < 2 * allocated && allocated < 2 * estimated,
        "estimated " + estimated / COUNT + ", allocated " + allocated / COUNT + " for " + shape);
  }

  @Test
  void whatIsSharedCountsAsNothing() {
    assertEquals(0, HeapSizes.of(l()));
    assertEquals(0, HeapSizes.of(m()));
    assertEquals(0, HeapSizes.of(n(1)));
    assertEquals(0, HeapSizes.of(bool(true)));
  }

  @Test
  void anItemCountsItsBodyAndWhatWasDecodedOfIt() {
    Item source = item("list", l(s("a"), s("b"), s("c"), s("d")));
    Item encoded = Item.ofEncoded(source.encoded());
    int asBytes = encoded.heapBytes();
    assertTrue(asBytes < 200 + source.encoded().length, "bytes alone: " + asBytes);
    int asTree = HeapSizes.of(encoded.attributes());
    assertEquals(asBytes + asTree, encoded.heapBytes());
  }
}
