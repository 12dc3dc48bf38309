package dev.partita.testing.history.append;

import java.util.List;

/** An action of a transaction on one list. */
public sealed interface ListAction {

  /** The name of the list. */
  String list();

  /** Appends one element, which is appended to this list only once. */
  record Append(String list, long element) implements ListAction {
    @Override
    public String toString() {
      return "append " + list + " " + element;
    }
  }

  /**
   * Reads the list, or requires it to have this content. A transaction whose requirement is not met
   * does not commit.
   */
  record Read(String list, List<Long> elements) implements ListAction {
    public Read {
      elements = List.copyOf(elements);
    }

    @Override
    public String toString() {
      return "read " + list + " " + elements;
    }
  }
}
