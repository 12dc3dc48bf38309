package dev.partita.base;

/**
 * Names a node of a cluster, such as {@code node-1}. Its operator chooses it; no two nodes of a
 * cluster have the same.
 *
 * @param text 1 to 63 letters, digits, {@code .}, {@code _} and {@code -}; begins with a letter or
 *     a digit
 */
public record NodeId(String text) implements Comparable<NodeId> {
  /**
   * Checks the form.
   *
   * @throws IllegalArgumentException with words for whoever chose the name
   */
  public NodeId {
    Name.check("a node", text);
  }

  @Override
  public int compareTo(NodeId other) {
    return text.compareTo(other.text);
  }

  @Override
  public String toString() {
    return text;
  }
}
