package dev.partita.dax.port;

import org.jspecify.annotations.Nullable;

/**
 * Who sent a request.
 *
 * @param proof what the {@link Gate} has verified, for the gate and the backend; null if the other
 *     members are only the client's claim, or if all callers have the same rights
 */
public record Caller(String accessKeyId, String region, @Nullable Object proof) {
  /** The caller on a connection that has not sent credentials. */
  public static final Caller ANONYMOUS = new Caller("anonymous", "us-east-1");

  /** The DAX server itself, when it describes tables and fills its caches. */
  public static final Caller CACHE = new Caller("dax", "us-east-1", new Object());

  /** A caller without a proof. */
  public Caller(String accessKeyId, String region) {
    this(accessKeyId, region, null);
  }

  /**
   * The caller of the backend for what this caller does not get to see unchecked. The cache is
   * shared, so what it may hold must not depend on one client's policies.
   */
  public Caller forCache() {
    return proof == null ? this : CACHE;
  }
}
