package dev.partita.engine.group;

import dev.partita.storage.ColumnFamily;

/** The kinds of records that a partition has for its keys. */
public enum RecordKind {
  ITEM(1, ColumnFamily.ITEMS),
  LOCAL_INDEX_ROW(2, ColumnFamily.LOCAL_INDEX_ROWS),
  COLLECTION_SIZE(3, ColumnFamily.META),
  EXPIRY_MARK(4, ColumnFamily.EXPIRY),
  TOMBSTONE(5, ColumnFamily.EXPIRY);

  final ColumnFamily family;
  private final int code;

  RecordKind(int code, ColumnFamily family) {
    this.code = code;
    this.family = family;
  }

  /** Names the kind in messages. */
  public int code() {
    return code;
  }

  /** Throws {@link IllegalArgumentException} for an unknown code. */
  public static RecordKind of(int code) {
    for (RecordKind kind : values()) {
      if (kind.code == code) {
        return kind;
      }
    }
    throw new IllegalArgumentException("unknown kind of record " + code);
  }
}
