package dev.partita.model.partiql;

/** Which attributes an UPDATE or DELETE returns. */
public enum Returning {
  /** The old item. */
  ALL_OLD("ALL OLD *"),
  /** The new item. */
  ALL_NEW("ALL NEW *"),
  /** The changed attributes with their old values. */
  MODIFIED_OLD("MODIFIED OLD *"),
  /** The changed attributes with their new values. */
  MODIFIED_NEW("MODIFIED NEW *");

  private final String text;

  Returning(String text) {
    this.text = text;
  }

  /** The text after RETURNING. */
  String text() {
    return text;
  }
}
