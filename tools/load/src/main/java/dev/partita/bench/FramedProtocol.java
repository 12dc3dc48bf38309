package dev.partita.bench;

import org.jspecify.annotations.Nullable;

/** A protocol whose messages begin with their total length, in four bytes, little-endian. */
public interface FramedProtocol {
  /** The row of the report in which the requests appear. */
  Operation operation();

  /** Creates the next request. */
  byte[] request();

  /** The name of the error in a reply; null for a success. */
  @Nullable String error(byte[] reply);
}
