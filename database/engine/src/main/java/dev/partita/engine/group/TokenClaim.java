package dev.partita.engine.group;

import dev.partita.base.Bytes;
import java.util.stream.IntStream;

/**
 * An idempotency token as a request brings it.
 *
 * @param name the token and the kind of operation that it belongs to
 * @param digest of the request: a token stands for one request only
 * @param tables a hash of the ids of its tables, in order: a table that is created again under the
 *     same name has another id
 */
public record TokenClaim(Bytes name, Bytes digest, long tables) {
  /** How many bytes a digest has. */
  public static final int DIGEST_BYTES = 16;

  /** As long as AWS remembers a token. */
  public static final long MILLIS_KEPT = 10 * 60 * 1_000L;

  /** Checks the length of the digest. */
  public TokenClaim {
    if (digest.size() != DIGEST_BYTES) {
      throw new IllegalArgumentException("a digest has " + DIGEST_BYTES + " bytes");
    }
  }

  /** The same claim for a request whose tables have these ids. */
  public TokenClaim on(IntStream tableIds) {
    return new TokenClaim(
        name, digest, tableIds.asLongStream().reduce(1, (all, id) -> 31 * all + id));
  }
}
