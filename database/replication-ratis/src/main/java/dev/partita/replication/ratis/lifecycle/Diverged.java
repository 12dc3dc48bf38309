package dev.partita.replication.ratis.lifecycle;

import java.util.List;
import java.util.Locale;

/**
 * Says that a replica may hold data that no other replica has. Stored in {@code diverged/GROUP}.
 *
 * @param sources the nodes from which the replica may be rebuilt; empty for any. For a disputed
 *     replica, the disputed node whose snapshot it has installed, if any
 */
public record Diverged(Kind kind, List<String> sources, String reason) {
  private static final String ANY_SOURCE = "*";
  private static final int REASON_LENGTH_MAX = 1_000;

  /** The names are stored. */
  public enum Kind {
    /** The replica differs from another one, and there is no majority. It keeps serving. */
    DISPUTED,
    /** The replica is out of service until the operator has it rebuilt. */
    HALTED,
    /** The replica is out of service while it is rebuilt. */
    REBUILDING
  }

  public Diverged {
    sources = List.copyOf(sources);
  }

  /** The line of the file. */
  public String encode() {
    return String.join(
        " ",
        kind.name().toLowerCase(Locale.ROOT),
        sources.isEmpty() ? ANY_SOURCE : String.join(",", sources),
        reason.substring(0, Math.min(reason.length(), REASON_LENGTH_MAX)).replace('\n', ' '));
  }

  /** Throws {@link IllegalArgumentException} unless {@link #encode} wrote the line. */
  public static Diverged decode(String line) {
    String[] words = line.split(" ", 3);
    if (words.length != 3) {
      throw new IllegalArgumentException("unknown content");
    }
    return new Diverged(
        Kind.valueOf(words[0].toUpperCase(Locale.ROOT)),
        words[1].equals(ANY_SOURCE) ? List.of() : List.of(words[1].split(",", -1)),
        words[2]);
  }
}
