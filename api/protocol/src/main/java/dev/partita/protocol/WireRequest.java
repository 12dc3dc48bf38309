package dev.partita.protocol;

import org.jspecify.annotations.Nullable;

/**
 * The parts of a POST to {@code /} that the protocol uses.
 *
 * @param target the header X-Amz-Target
 * @param contentType the header Content-Type
 * @param authorization the header Authorization; see {@link Credentials}
 * @param body decompressed, at most 16 MB; must not be changed any more
 * @param toleratedIndexes the header X-Partita-Tolerate-Indexes: names, separated by commas
 */
public record WireRequest(
    @Nullable String target,
    @Nullable String contentType,
    @Nullable String authorization,
    byte[] body,
    @Nullable String toleratedIndexes) {

  /** A request with only the headers that AWS knows. */
  public WireRequest(
      @Nullable String target,
      @Nullable String contentType,
      @Nullable String authorization,
      byte[] body) {
    this(target, contentType, authorization, body, null);
  }
}
