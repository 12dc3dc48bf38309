package dev.partita.model.expression;

/**
 * Counts the bytes that conditions had to read. Most operators read little, but one such as {@code
 * contains} may search a whole item, so even a short expression can take long. When reading many
 * items, use one instance for all of them and end the page early if it grows too large. Not
 * thread-safe.
 */
public final class EvaluationCost {
  private long bytes;

  /** The total number of bytes so far. */
  public long bytes() {
    return bytes;
  }

  void add(long more) {
    bytes += more;
  }
}
