package dev.partita.protocol.shape;

/** AWS has two implementations of the checks of attribute values, whose messages differ. */
public enum ValueLayer {
  /** The newer one, for most operations. */
  CURRENT,

  /** The older one, for operations marked {@code older-values} in the overlay of the API model. */
  OLDER
}
