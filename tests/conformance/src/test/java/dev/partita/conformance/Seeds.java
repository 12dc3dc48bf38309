package dev.partita.conformance;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
    return announced(test, given != null ? given : commit());
  }

  private static long commit() {
    try {
      Process git = new ProcessBuilder("git", "rev-parse", "HEAD").start();
      String hash = new String(git.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      return git.onExit().join().exitValue() == 0 ? Long.parseLong(hash, 0, 8, 16) : FIXED;
    } catch (IOException gitIsMissing) {
      return FIXED;
    }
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
