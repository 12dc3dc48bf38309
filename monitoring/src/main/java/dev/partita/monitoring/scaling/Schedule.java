package dev.partita.monitoring.scaling;

import dev.partita.monitoring.wire.ServiceException;
import dev.partita.monitoring.wire.ServiceException.Kind;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * When a scheduled action is due: {@code at(2026-12-31T23:00:00)}, {@code rate(5 minutes)} or
 * {@code cron(0 18 ? * MON-FRI *)}, whose fields are minute, hour, day of the month, month, day of
 * the week (SUN or 1 is the first) and year. L, W and # are not supported.
 *
 * <p>Source: AWS, "PutScheduledAction" in the API reference of Application Auto Scaling.
 */
final class Schedule {
  private static final Pattern RATE = Pattern.compile("rate\\((\\d{1,9}) (minute|hour|day)s?\\)");
  private static final Pattern AT = Pattern.compile("at\\((.+)\\)");
  private static final Pattern CRON = Pattern.compile("cron\\((.+)\\)");
  private static final List<String> DAYS =
      List.of("", "SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT");
  private static final List<String> MONTHS =
      List.of(
          "", "JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");
  private static final int CRON_FIELDS = 6;
  private static final int LENGTH_MAX = 1_600;
  private static final int DAYS_A_WEEK = 7;
  private static final int YEAR_MAX = 2199;
  private static final long MINUTE_SECONDS = 60;

  private final String text;
  private final ZoneId zone;

  /**
   * A schedule.
   *
   * @throws ServiceException if the text is none
   */
  Schedule(String text, String zone) {
    if (text.length() > LENGTH_MAX) {
      throw new ServiceException(
          Kind.VALIDATION, "Schedule must have at most " + LENGTH_MAX + " characters");
    }
    this.text = text;
    try {
      this.zone = ZoneId.of(zone);
      isDue(Instant.EPOCH, Instant.EPOCH);
    } catch (DateTimeException | IllegalArgumentException wrong) {
      throw new ServiceException(
          Kind.VALIDATION, "Schedule expression " + text + " or its time zone is not valid");
    }
  }

  /**
   * Whether the action is due in the minute that begins at {@code minute}.
   *
   * @param created from when a rate is counted
   */
  boolean isDue(Instant minute, Instant created) {
    Matcher rate = RATE.matcher(text);
    if (rate.matches()) {
      long length =
          Long.parseLong(rate.group(1))
              * switch (rate.group(2)) {
                case "minute" -> 1;
                case "hour" -> 60;
                default -> 24 * 60;
              };
      if (length == 0) {
        throw new IllegalArgumentException(text);
      }
      long past =
          minute.getEpochSecond() / MINUTE_SECONDS - created.getEpochSecond() / MINUTE_SECONDS;
      return past > 0 && past % length == 0;
    }
    Matcher at = AT.matcher(text);
    if (at.matches()) {
      long due = LocalDateTime.parse(at.group(1)).atZone(zone).toEpochSecond();
      return due >= minute.getEpochSecond() && due < minute.getEpochSecond() + MINUTE_SECONDS;
    }
    Matcher cron = CRON.matcher(text);
    if (!cron.matches()) {
      throw new IllegalArgumentException(text);
    }
    String[] fields = cron.group(1).strip().split(" +", -1);
    if (fields.length != CRON_FIELDS) {
      throw new IllegalArgumentException(text);
    }
    ZonedDateTime time = minute.atZone(zone);
    int dayOfWeek = time.getDayOfWeek().getValue() % DAYS_A_WEEK + 1;
    // Each field is looked at, so that a wrong one is found whatever the time is.
    return !List.of(
            matches(fields[0], time.getMinute(), 0, 59, List.of()),
            matches(fields[1], time.getHour(), 0, 23, List.of()),
            matches(fields[2], time.getDayOfMonth(), 1, 31, List.of()),
            matches(fields[3], time.getMonthValue(), 1, 12, MONTHS),
            matches(fields[4], dayOfWeek, 1, DAYS_A_WEEK, DAYS),
            matches(fields[5], time.getYear(), 1970, YEAR_MAX, List.of()))
        .contains(false);
  }

  private static boolean matches(String field, int value, int least, int most, List<String> names) {
    boolean isMatch = false;
    for (String part : field.split(",", -1)) {
      String[] stepped = part.split("/", 2);
      int step = stepped.length == 1 ? 1 : Integer.parseInt(stepped[1]);
      String[] bounds = stepped[0].split("-", 2);
      boolean isAll = stepped[0].equals("*") || stepped[0].equals("?");
      int first = isAll ? least : number(bounds[0], names);
      int last =
          bounds.length == 2
              ? number(bounds[1], names)
              : isAll || stepped.length == 2 ? most : first;
      if (step < 1 || Math.min(first, last) < least || Math.max(first, last) > most) {
        throw new IllegalArgumentException(field);
      }
      // A range such as FRI-MON wraps around.
      int offset = Math.floorMod(value - first, most - least + 1);
      isMatch |= offset <= Math.floorMod(last - first, most - least + 1) && offset % step == 0;
    }
    return isMatch;
  }

  private static int number(String text, List<String> names) {
    int named = names.indexOf(text.toUpperCase(Locale.ROOT));
    return named > 0 ? named : Integer.parseInt(text);
  }
}
