package dev.partita.cli.backup.retention;

import java.time.DayOfWeek;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** Divides time into periods, each of which is represented by its newest backup. */
public enum Rule {
  /** Each backup is a period of its own. */
  LAST,
  HOURLY,
  DAILY,
  /** Weeks begin on Monday. */
  WEEKLY,
  MONTHLY,
  YEARLY;

  /** Identifies the period of the backup at a position. */
  Object period(ZonedDateTime time, int position) {
    return switch (this) {
      case LAST -> position;
      // The offset distinguishes the hour that is repeated when daylight saving time ends.
      case HOURLY -> time.toOffsetDateTime().truncatedTo(ChronoUnit.HOURS);
      case DAILY -> time.toLocalDate();
      case WEEKLY -> time.toLocalDate().with(DayOfWeek.MONDAY);
      case MONTHLY -> time.toLocalDate().withDayOfMonth(1);
      case YEARLY -> time.getYear();
    };
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
