package dev.partita.protocol;

/** A response that is not encoded yet. */
public interface WireResponseSource {

  /**
   * Encodes the response. Called once, on the thread that sends it. Never throws: if encoding
   * fails, returns an InternalServerError.
   */
  WireResponse encode();

  /** The estimated memory that the response holds until it is encoded. */
  default long retainedBytes() {
    return 0;
  }
}
