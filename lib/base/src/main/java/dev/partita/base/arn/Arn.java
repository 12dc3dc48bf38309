package dev.partita.base.arn;

import org.jspecify.annotations.Nullable;

/**
 * The fields of {@code arn:PARTITION:SERVICE:REGION:ACCOUNT:RESOURCE}. Each may be empty, and only
 * the resource may contain colons and slashes.
 */
public record Arn(
    String partition, String service, String region, String account, String resource) {
  /** No table name starts with this, so it tells an ARN from a name without parsing. */
  public static final String PREFIX = "arn:";

  private static final int FIELDS = 6;

  /** The account of a database that was given none. */
  public static final String DEFAULT_ACCOUNT = "000000000000";

  private static final int ACCOUNT_DIGITS = 12;

  /** Returns null if {@code text} is not an ARN. */
  public static @Nullable Arn parse(String text) {
    if (!text.startsWith(PREFIX)) {
      return null;
    }
    String[] fields = text.split(":", FIELDS);
    if (fields.length < FIELDS) {
      return null;
    }
    String resource = fields[FIELDS - 1];
    int slash = text.indexOf('/');
    return slash >= 0 && slash < text.length() - resource.length()
        ? null
        : new Arn(fields[1], fields[2], fields[3], fields[4], resource);
  }

  /** Whether the service is DynamoDB, in any partition. */
  public boolean isDynamoDb() {
    return service.equals("dynamodb");
  }

  /** Whether it has a partition such as {@code aws-cn}, a region and an account of 12 digits. */
  public boolean isRegional() {
    return !partition.isEmpty()
        && partition.chars().allMatch(letter -> letter == '-' || (letter >= 'a' && letter <= 'z'))
        && !region.isEmpty()
        && account.length() == ACCOUNT_DIGITS
        && account.chars().allMatch(digit -> digit >= '0' && digit <= '9');
  }

  /** The resource up to its first slash, such as {@code role}; all of it if there is no slash. */
  public String resourceType() {
    int slash = resource.indexOf('/');
    return slash < 0 ? resource : resource.substring(0, slash);
  }

  /** The resource after its first slash; empty if there is no slash. */
  public String resourceId() {
    int slash = resource.indexOf('/');
    return slash < 0 ? "" : resource.substring(slash + 1);
  }

  /**
   * The DynamoDB resource; null for another service, a malformed path or a missing region. Only a
   * global table has no region.
   */
  public @Nullable ResourcePath path() {
    boolean lacksRegion = region.isEmpty() && !resourceType().equals("global-table");
    return isDynamoDb() && !lacksRegion ? ResourcePath.parse(resource) : null;
  }

  /** The text that was parsed. */
  @Override
  public String toString() {
    return PREFIX + String.join(":", partition, service, region, account, resource);
  }
}
