package dev.partita.engine.metadata;

import dev.partita.model.api.TimeToLiveStatus;

/**
 * Time to live of a table.
 *
 * @param attribute says when an item expires
 * @param changed milliseconds since 1970: it may be changed once an hour
 */
public record TimeToLive(String attribute, TimeToLiveStatus status, long changed) {

  /** Whether items expire, or are being marked so that they will. */
  public boolean marksItems() {
    return switch (status) {
      case ENABLED, ENABLING -> true;
      case DISABLED, DISABLING -> false;
    };
  }

  /** Whether the groups or a backfill have something left to do. */
  public boolean isChanging() {
    return switch (status) {
      case ENABLING, DISABLING -> true;
      case ENABLED, DISABLED -> false;
    };
  }

  /** A copy with another status. */
  public TimeToLive withStatus(TimeToLiveStatus newStatus) {
    return new TimeToLive(attribute, newStatus, changed);
  }
}
