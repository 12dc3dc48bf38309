package dev.partita.model;

/**
 * The role of a key attribute.
 *
 * <p>Source of the lengths: AWS, "Quotas in Amazon DynamoDB".
 */
public enum KeyType {
  /** The partition key. */
  HASH(2048),
  /** The sort key. */
  RANGE(1024);

  private final int bytesMax;

  KeyType(int bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** The maximum length of a value in bytes. */
  public int bytesMax() {
    return bytesMax;
  }
}
