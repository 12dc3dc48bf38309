package dev.partita.dax.cache;

import dev.partita.dax.codec.KeyCodec;

/**
 * One incarnation of a table. Cache entries belong to the object, so a table that is dropped and
 * created again starts with an empty cache.
 */
public final class Table {
  private final String name;
  private final KeyCodec keys;

  /** A table without cached entries. */
  public Table(String name, KeyCodec keys) {
    this.name = name;
    this.keys = keys;
  }

  public String name() {
    return name;
  }

  public KeyCodec keys() {
    return keys;
  }
}
