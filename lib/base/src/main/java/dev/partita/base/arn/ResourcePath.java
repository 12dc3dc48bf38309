package dev.partita.base.arn;

import org.jspecify.annotations.Nullable;

/**
 * The resource field of a DynamoDB ARN, which has one of these forms:
 *
 * <pre>
 * table/TABLE
 * table/TABLE/KIND/ID           index, stream, backup, export, import
 * table/TABLE/archive/ID/TIME   Partita's extension for disaster recovery
 * global-table/ID
 * bulk-operation/ID
 * </pre>
 *
 * <p>Any KIND is parsed: each operation rejects the kinds that it does not serve with its own
 * error.
 *
 * @param table null for a resource that does not belong to a table
 * @param kind such as {@link #STREAM}; empty for the table itself
 * @param id the name of an index, the label of a stream, or the id of a job; empty for a table
 * @param qualifier the TIME of an archive; otherwise empty
 */
public record ResourcePath(@Nullable String table, String kind, String id, String qualifier) {
  /** The resource type of tables and of everything that belongs to one. */
  public static final String TABLE = "table";

  public static final String INDEX = "index";
  public static final String STREAM = "stream";
  public static final String BACKUP = "backup";
  public static final String ARCHIVE = "archive";

  private static final int SEGMENTS_MAX = 5;

  /** The path of an ARN; null if {@code text} is not a well-formed ARN of DynamoDB. */
  public static @Nullable ResourcePath ofArn(String text) {
    Arn arn = Arn.parse(text);
    return arn == null ? null : arn.path();
  }

  /** Parses a path such as {@code table/orders/index/by-date}; null if it is malformed. */
  public static @Nullable ResourcePath parse(String path) {
    String[] segments = path.split("/", SEGMENTS_MAX + 1);
    for (String segment : segments) {
      if (segment.isEmpty()) {
        return null;
      }
    }
    String type = segments[0];
    if (type.equals("global-table") || type.equals("bulk-operation")) {
      return segments.length == 2 ? new ResourcePath(null, type, segments[1], "") : null;
    }
    if (!type.equals(TABLE) || segments.length == 1 || !isName(segments[1])) {
      return null;
    }
    return switch (segments.length) {
      case 2 -> new ResourcePath(segments[1], "", "", "");
      case 4 -> new ResourcePath(segments[1], segments[2], segments[3], "");
      case SEGMENTS_MAX ->
          segments[2].equals(ARCHIVE)
              ? new ResourcePath(segments[1], ARCHIVE, segments[3], segments[4])
              : null;
      default -> null;
    };
  }

  /**
   * Whether {@code text} has only the characters of table and index names. Internal tables have
   * others, so no ARN names one.
   */
  public static boolean isName(String text) {
    for (int index = 0; index < text.length(); index++) {
      char letter = text.charAt(index);
      if (letter >= 0x80 || (!Character.isLetterOrDigit(letter) && "_.-".indexOf(letter) < 0)) {
        return false;
      }
    }
    return !text.isEmpty();
  }

  /** Whether it is a table itself. */
  public boolean isTable() {
    return kind.isEmpty();
  }

  /** Whether it is a resource of this kind. */
  public boolean is(String expectedKind) {
    return kind.equals(expectedKind);
  }
}
