package dev.partita.access.resource;

import org.jspecify.annotations.Nullable;

/**
 * The parts of a DynamoDB ARN that identify a resource; partition and region do not.
 *
 * @param path the last part of the ARN, such as {@code table/orders/index/by-date}
 * @param table null for a resource that does not belong to a table
 * @param kind such as {@code stream}; empty for a table
 * @param id the name of the index, stream, backup or job; empty for a table
 */
public record ResourceArn(
    String account, String path, @Nullable String table, String kind, String id) {
  private static final int PARTS = 6;
  private static final int ACCOUNT = 4;

  /** Null if the text is not the ARN of something that users of DynamoDB can have. */
  public static @Nullable ResourceArn parse(String text) {
    String[] parts = text.split(":", PARTS);
    if (parts.length < PARTS || !parts[0].equals("arn") || !parts[2].equals("dynamodb")) {
      return null;
    }
    String path = parts[PARTS - 1];
    String[] steps = path.split("/", 5);
    if (text.indexOf('/') < text.length() - path.length() || path.endsWith("/")) {
      return null;
    }
    if (!steps[0].equals("table")) {
      boolean known = steps[0].equals("bulk-operation") || steps[0].equals("global-table");
      return known && steps.length == 2
          ? new ResourceArn(parts[ACCOUNT], path, null, steps[0], steps[1])
          : null;
    }
    if (steps.length == 1 || !isTableName(steps[1])) {
      return null;
    }
    if (steps.length == 2) {
      return new ResourceArn(parts[ACCOUNT], path, steps[1], "", "");
    }
    return steps.length == 4 && !steps[2].isEmpty()
        ? new ResourceArn(parts[ACCOUNT], path, steps[1], steps[2], steps[3])
        : null;
  }

  /** The account of any ARN that has all six parts. */
  public static String accountOf(String arn) {
    return arn.split(":", PARTS)[ACCOUNT];
  }

  /** Partita's internal tables have other names. */
  private static boolean isTableName(String text) {
    return !text.isEmpty()
        && text.chars()
            .allMatch(letter ->
                letter < 0x80 && (Character.isLetterOrDigit(letter) || "_.-".indexOf(letter) >= 0));
  }
}
