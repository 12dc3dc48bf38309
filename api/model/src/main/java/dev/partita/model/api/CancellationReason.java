package dev.partita.model.api;

import dev.partita.model.Item;
import org.jspecify.annotations.Nullable;

/**
 * The result of one part of a cancelled transaction; there is one for each part, in order.
 *
 * @param message null for NONE
 * @param item the item that failed a condition, if the part asked for it
 */
public record CancellationReason(
    CancellationReasonCode code, @Nullable String message, @Nullable Item item) {

  /** A reason without an item. */
  public CancellationReason(CancellationReasonCode code, @Nullable String message) {
    this(code, message, null);
  }

  /** The reason for a part that did not cause the cancellation. */
  public static CancellationReason none() {
    return new CancellationReason(CancellationReasonCode.NONE, null, null);
  }
}
