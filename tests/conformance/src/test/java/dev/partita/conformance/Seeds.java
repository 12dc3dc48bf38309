package dev.partita.conformance;

import java.util.stream.LongStream;

/** Seeds for random tests. */
public final class Seeds {
  private Seeds() {}

  /**
   * The seed given with {@code -Dpartita.seed=...}, or a fixed one. Prints it with the test's name.
   */
  public static long next(String test) {
    long seed = Long.getLong("partita.seed", 20_261_225);
    System.out.println(test + ": repeat with -Dpartita.seed=" + seed);
    return seed;
  }

  /**
   * The seeds for the rounds of a test, starting with {@code first}: one, or as many as {@code
   * -Dpartita.rounds=...} says. A failure message contains its seed.
   */
  static long[] rounds(long first) {
    return LongStream.range(first, first + Integer.getInteger("partita.rounds", 1)).toArray();
  }
}
