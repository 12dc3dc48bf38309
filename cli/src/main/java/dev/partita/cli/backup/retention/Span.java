package dev.partita.cli.backup.retention;

import java.time.Period;
import java.time.ZonedDateTime;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A positive length of calendar time, written as in {@code 1y6m15d12h}. */
public record Span(String text, Period period, int hours) {
  private static final Pattern FORM =
      Pattern.compile("(?:(\\d{1,5})y)?(?:(\\d{1,5})m)?(?:(\\d{1,5})d)?(?:(\\d{1,5})h)?");

  /** Throws an {@link IllegalArgumentException} with a message for the user. */
  public static Span parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (parts.matches()) {
      Period period = Period.of(number(parts, 1), number(parts, 2), number(parts, 3));
      if (!period.isZero() || number(parts, 4) > 0) {
        return new Span(text, period, number(parts, 4));
      }
    }
    throw new IllegalArgumentException(
        "--keep-within needs a positive number of years, months, days or hours, in that order,"
            + " such as 30d or 1y6m");
  }

  private static int number(Matcher parts, int group) {
    String digits = parts.group(group);
    return digits == null ? 0 : Integer.parseInt(digits);
  }

  ZonedDateTime before(ZonedDateTime end) {
    return end.minus(period).minusHours(hours);
  }
}
