package dev.partita.model.api;

/** The action of a legacy update; the default is PUT. */
public enum AttributeAction {
  ADD,
  PUT,
  DELETE
}
