package dev.partita.model.api;

/** The table class. Stored and returned, without effect. */
public enum TableClass {
  STANDARD,
  STANDARD_INFREQUENT_ACCESS
}
