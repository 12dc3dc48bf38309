package dev.partita.model.api;

/** The kind of change to an item. */
public enum StreamEventName {
  INSERT,
  MODIFY,
  REMOVE
}
