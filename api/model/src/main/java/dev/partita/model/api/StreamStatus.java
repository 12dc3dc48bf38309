package dev.partita.model.api;

/** The status of a stream. */
public enum StreamStatus {
  ENABLING,
  ENABLED,
  DISABLING,
  DISABLED
}
