package dev.partita.inspect.traffic;

import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import dev.partita.model.ItemSizes;
import dev.partita.model.KeyType;

/** What an attribute holds, as far as that matters to an index key. Nodes exchange the names. */
public enum ValueKind {
  S("a string"),
  N("a number"),
  B("a binary value"),
  NULL("NULL"),
  EMPTY("an empty value"),
  LONG("over 1,024 bytes"),
  OTHER("a boolean, set, list or map"),
  /** An update copied another attribute, whose type is unknown. */
  COPIED("a copy"),
  /** An update removed the attribute. */
  REMOVED("nothing");

  private final String description;

  ValueKind(String description) {
    this.description = description;
  }

  /** For a sentence such as "3 items have ...". */
  public String description() {
    return description;
  }

  /** The kind of the values of a type that are neither empty nor long. */
  public static ValueKind of(AttributeType type) {
    return switch (type) {
      case S -> S;
      case N -> N;
      case B -> B;
      case NULL -> NULL;
      case BOOL, L, M, SS, NS, BS -> OTHER;
    };
  }

  /** The kind of a value. */
  public static ValueKind of(AttributeValue value) {
    ValueKind kind = of(value.type());
    if (kind != S && kind != B) {
      return kind;
    }
    int bytes = ItemSizes.of(value);
    return bytes == 0 ? EMPTY : bytes > KeyType.RANGE.bytesMax() ? LONG : kind;
  }
}
