package dev.partita.backup.job;

import dev.partita.base.RandomSource;
import java.util.Locale;
import java.util.regex.Pattern;

/** The ids in the ARNs of backups, exports and imports. They sort by time. */
public final class JobIds {
  private static final Pattern ID = Pattern.compile("[0-9]{14}-[0-9a-f]{8}");

  private JobIds() {}

  /** A new id. */
  public static String next(long millis) {
    return of(millis, (int) RandomSource.SYSTEM.nextLong());
  }

  public static String of(long millis, int suffix) {
    return String.format(Locale.ROOT, "%014d-%08x", millis, suffix);
  }

  public static boolean isValid(String id) {
    return ID.matcher(id).matches();
  }
}
