package dev.partita.model;

/**
 * One attribute of a key.
 *
 * @param name 1 to 255 characters
 * @param keyType partition key or sort key
 * @param type S, N or B
 */
public record KeyAttribute(String name, KeyType keyType, AttributeType type) {

  /**
   * Whether this key attribute can have {@code value}: it has the right type, is not empty and not
   * too long.
   */
  public boolean takes(AttributeValue value) {
    if (value.type() != type) {
      return false;
    }
    int length = KeyEncoding.encode(value).length;
    return length > 0 && length <= keyType.bytesMax();
  }
}
