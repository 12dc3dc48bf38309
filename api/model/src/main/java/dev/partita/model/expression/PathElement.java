package dev.partita.model.expression;

/** One step of a document path. */
public sealed interface PathElement {

  /** An attribute of the item, or an entry of a map. */
  record Name(String name) implements PathElement {
    @Override
    public String toString() {
      return name;
    }
  }

  /** An element of a list, counted from 0. */
  record Index(int index) implements PathElement {
    @Override
    public String toString() {
      return "[" + index + "]";
    }
  }
}
