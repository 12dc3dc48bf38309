package dev.partita.testing.schedule;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** A seed that differs for each commit and is the same for each run of it. */
public final class CommitSeed {
  private CommitSeed() {}

  /** Returns {@code fallback} outside a Git checkout. {@code SEED_COMMIT} names another commit. */
  public static long orElse(long fallback) {
    String commit = System.getenv().getOrDefault("SEED_COMMIT", "HEAD");
    try {
      Process git = new ProcessBuilder("git", "rev-parse", commit).start();
      String hash = new String(git.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      return git.onExit().join().exitValue() == 0 ? Long.parseLong(hash, 0, 8, 16) : fallback;
    } catch (IOException gitIsMissing) {
      return fallback;
    }
  }
}
