package dev.partita.monitoring.expression;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongToDoubleFunction;

/**
 * The periods that a request asks for.
 *
 * @param from the second with which the first begins
 * @param to a second that is not included
 * @param period its length in seconds
 */
record Grid(long from, long to, long period) {

  /** A value for each period. */
  NavigableMap<Long, Double> fill(LongToDoubleFunction value) {
    NavigableMap<Long, Double> points = new TreeMap<>();
    for (long second = from; second < to; second += period) {
      points.put(second, value.applyAsDouble(second));
    }
    return points;
  }

  /** The number of periods. */
  long size() {
    return Math.max(0, Math.ceilDiv(to - from, period));
  }
}
