package dev.partita.model.member;

/** Creates a typed value from a request or from a structure in it. */
public interface StructureBinding<T> {

  /** Creates the typed value. */
  T bind(RequestStructure value);
}
