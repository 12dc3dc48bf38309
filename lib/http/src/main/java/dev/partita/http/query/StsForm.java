package dev.partita.http.query;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Distinguishes the forms for STS from those for CloudWatch, which arrive at the same path. */
public final class StsForm {
  public static final String VERSION = "2011-06-15";

  private static final Set<String> ACTIONS =
      Set.of("AssumeRole", "GetCallerIdentity", "GetSessionToken");

  private StsForm() {}

  /** Whether a form with these values of Version and Action is for STS. */
  public static boolean matches(@Nullable Object version, @Nullable Object action) {
    return VERSION.equals(version) || (action instanceof String name && ACTIONS.contains(name));
  }
}
