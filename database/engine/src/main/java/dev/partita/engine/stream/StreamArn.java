package dev.partita.engine.stream;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a stream's ARN. Region and account do not matter: one server is one region, whatever
 * clients take it for.
 *
 * @param service partition and service, {@value #DYNAMODB} in the ARNs that servers return
 * @param label the time at which the stream was enabled, as text
 */
public record StreamArn(String service, String tableName, String label) {
  private static final String DYNAMODB = "aws:dynamodb";
  private static final Pattern SHAPE =
      Pattern.compile(
          "arn:([^:]+:[^:]+):[^:]*:[^:]*:table/([a-zA-Z0-9_.-]+)/stream/([^/\\p{Cntrl}]+)");

  /** Null if it is not the ARN of a stream. */
  public static @Nullable StreamArn parse(String arn) {
    Matcher parts = SHAPE.matcher(arn);
    return parts.matches() ? new StreamArn(parts.group(1), parts.group(2), parts.group(3)) : null;
  }

  /** Whether it may be a stream of DynamoDB. */
  boolean isOfDynamoDb() {
    return service.equals(DYNAMODB);
  }
}
