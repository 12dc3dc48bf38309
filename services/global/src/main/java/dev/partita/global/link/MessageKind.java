package dev.partita.global.link;

/**
 * A kind of request between regions. Codes are part of the link protocol and never change.
 *
 * @param code 1 to 99 for the control plane, 100 to 199 for replication
 * @param responseBytesMax the largest response. It is reserved while a request is in flight, so a
 *     generous limit reduces concurrency
 */
public record MessageKind(int code, int responseBytesMax) {
  private static final int CODE_MAX = 199;

  /**
   * Checks the ranges.
   *
   * @throws IllegalArgumentException if a number is out of range
   */
  public MessageKind {
    if (code < 1
        || code > CODE_MAX
        || responseBytesMax < 0
        || responseBytesMax > RegionLinks.MESSAGE_BYTES_MAX) {
      throw new IllegalArgumentException(
          "Invalid message kind: code=" + code + " responseBytesMax=" + responseBytesMax);
    }
  }
}
