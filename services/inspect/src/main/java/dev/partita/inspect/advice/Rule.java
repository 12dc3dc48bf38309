package dev.partita.inspect.advice;

import java.util.Locale;

/** What the advisor looks for. The names are part of its output and options. */
public enum Rule {
  SCAN,
  FILTER,
  UNUSED_INDEX,
  PROJECTION,
  HOT_KEY,
  LARGE_ITEM,
  SINGLE_TRANSACTION,
  IGNORED_PAGE,
  UNPROCESSED,
  CAPACITY_MODE,
  FULL_SCAN,
  TIME_TO_LIVE,
  GET_BATCH,
  LOST_UPDATE;

  /** Its name for users, such as {@code hot-key}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
