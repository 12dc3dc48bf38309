package dev.partita.base;

/**
 * The formats that a program reads. One number stands for everything that Partita stores or sends:
 * directories, entries of replicated logs, records, messages between nodes. It grows whenever an
 * older version could not read what a newer one writes. {@code docs/internals/formats.md} lists the
 * formats and says how to add one.
 *
 * <p>A program can write all formats that it reads. Which one it writes is decided for the cluster,
 * by {@code partita cluster finalize}.
 *
 * @param oldest at least 1
 * @param newest at most 65,535
 */
public record Formats(int oldest, int newest) {
  /** Those of this version of Partita. */
  public static final Formats CURRENT = new Formats(2, 12);

  /**
   * Checks the range.
   *
   * @throws IllegalArgumentException if it is none
   */
  public Formats {
    if (oldest < 1 || newest < oldest || newest > 0xFFFF) {
      throw new IllegalArgumentException("No range of formats: " + oldest + " to " + newest);
    }
  }

  /** Whether there is a format that both read. */
  public boolean overlap(Formats other) {
    return oldest <= other.newest && other.oldest <= newest;
  }

  /** Whether this format is one of them. */
  public boolean contains(int format) {
    return oldest <= format && format <= newest;
  }

  @Override
  public String toString() {
    return oldest == newest ? "format " + oldest : "formats " + oldest + " to " + newest;
  }
}
