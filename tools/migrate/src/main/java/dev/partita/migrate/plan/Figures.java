package dev.partita.migrate.plan;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Formats numbers for people. */
public final class Figures {
  private static final List<String> SIZES = List.of("B", "kB", "MB", "GB", "TB");

  private Figures() {}

  /** A whole number with separators. */
  public static String count(double number) {
    return String.format(Locale.ROOT, "%,.0f", number);
  }

  /** A size in decimal units. */
  public static String size(double bytes) {
    int unit = Math.clamp((long) (Math.log10(Math.max(1, bytes)) / 3), 0, SIZES.size() - 1);
    return String.format(
        Locale.ROOT,
        unit == 0 ? "%.0f %s" : "%.1f %s",
        bytes / Math.pow(1_000, unit),
        SIZES.get(unit));
  }

  /** A duration in its two largest units. */
  public static String duration(Duration time) {
    if (time.toHours() > 0) {
      return time.toHours() + " h " + time.toMinutesPart() + " min";
    }
    return (time.toMinutes() > 0 ? time.toMinutes() + " min " : "") + time.toSecondsPart() + " s";
  }

  static String dollars(double amount) {
    return String.format(Locale.ROOT, "$%,.2f", amount);
  }
}
