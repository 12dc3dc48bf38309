package dev.partita.triggers;

/** The kind of change to an item. */
public enum EventName {
  /** The item was created. */
  INSERT,
  /** The item was changed. */
  MODIFY,
  /** The item was deleted. */
  REMOVE
}
