package dev.partita.conformance;

import dev.partita.testing.schedule.CommitSeed;
import java.util.stream.LongStream;

/** Seeds for random tests. */
public final class Seeds {
  private static final long FIXED = 20_261_225;

  private Seeds() {}

  /**
   * The seed given with {@code -Dpartita.seed=...}, or a fixed one. Prints it with the test's name.
   */
  public static long next(String test) {
    return announced(test, Long.getLong("partita.seed", FIXED));
  }

  /**
   * Like {@link #next}, but the default differs for each commit and is the same for each run of it.
   * Outside a Git checkout it is the fixed seed.
   */
  public static long ofCommit(String test) {
    Long given = Long.getLong("partita.seed");
    return announced(test, given != null ? given : CommitSeed.orElse(FIXED));
  }

  private static long announced(String test, long seed) {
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
