package dev.partita.model;

/**
 * Receives the content of an {@link Item} in order, without a tree. Strings are passed as String or
 * as UTF-8, whichever the item contains. Override the methods with bytes to use UTF-8 directly.
 * Byte ranges are only valid during the call and must not be changed.
 */
public interface ItemVisitor {

  /** The name of an attribute or map entry. Its value follows. */
  void name(String name);

  /** Like {@link #name(String)}, in UTF-8. */
  default void name(byte[] source, int offset, int length) {
    name(Utf8.decode(source, offset, length));
  }

  /** A string value or an element of a string set. */
  void string(String value);

  /** Like {@link #string(String)}, in UTF-8. */
  default void string(byte[] source, int offset, int length) {
    string(Utf8.decode(source, offset, length));
  }

  /** A number value or an element of a number set, in AWS's canonical text. */
  void number(String text);

  /** A binary value or an element of a binary set. */
  void binary(byte[] source, int offset, int length);

  /** A boolean value. */
  void bool(boolean value);

  /** The null value. */
  void nullValue();

  /** The start of a list. {@code size} values follow. */
  void startList(int size);

  /** The end of the current list. */
  void endList();

  /** The start of a map. {@code size} pairs of name and value follow. */
  void startMap(int size);

  /** The end of the current map. */
  void endMap();

  /**
   * The start of a set. {@code size} strings, numbers or binaries follow.
   *
   * @param type SS, NS or BS
   */
  void startSet(AttributeType type, int size);

  /** The end of the current set. */
  void endSet();
}
