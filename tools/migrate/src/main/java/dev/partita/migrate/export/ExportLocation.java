package dev.partita.migrate.export;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where exports are written.
 *
 * @param prefix without a final slash; may be empty
 */
public record ExportLocation(String bucket, String prefix) {
  /** Such keys need no encoding in a path, and cannot leave their bucket. */
  private static final String PART = "[A-Za-z0-9_-][A-Za-z0-9_.-]*";

  private static final Pattern KEY = Pattern.compile(PART + "(/" + PART + ")*");
  private static final Pattern URL =
      Pattern.compile("s3://([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])(?:/(" + KEY + "))?/?");
  private static final int LENGTH_MAX = 1_024;

  /** Parses {@code s3://BUCKET/PREFIX}, or throws {@link IllegalArgumentException}. */
  public static ExportLocation parse(String text) {
    Matcher url = URL.matcher(text);
    if (text.length() > LENGTH_MAX || !url.matches()) {
      throw new IllegalArgumentException(
          "--export must be s3://BUCKET or s3://BUCKET/PREFIX, with letters, digits, _, - and ."
              + " in the parts of PREFIX: "
              + text);
    }
    return new ExportLocation(url.group(1), url.group(2) == null ? "" : url.group(2));
  }

  /** The beginning of the keys of all exports. */
  public String folder() {
    return (prefix.isEmpty() ? "" : prefix + "/") + "AWSDynamoDB/";
  }

  /** Whether a key that a response names can belong to an export. */
  boolean holds(String key) {
    return key.length() <= LENGTH_MAX && key.startsWith(folder()) && KEY.matcher(key).matches();
  }
}
