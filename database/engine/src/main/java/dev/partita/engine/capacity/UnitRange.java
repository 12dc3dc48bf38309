package dev.partita.engine.capacity;

import org.jspecify.annotations.Nullable;

/** The least and the most units that one of several requests used. */
public record UnitRange(double least, double most) {
  static @Nullable UnitRange join(@Nullable UnitRange left, @Nullable UnitRange right) {
    if (left == null || right == null) {
      return left == null ? right : left;
    }
    return new UnitRange(Math.min(left.least, right.least), Math.max(left.most, right.most));
  }
}
