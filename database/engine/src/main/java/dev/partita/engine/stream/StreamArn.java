package dev.partita.engine.stream;

import dev.partita.base.arn.Arn;
import dev.partita.base.arn.ResourcePath;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a stream's ARN. The server checks its region and account before the engine sees it.
 *
 * @param service partition and service, {@value #DYNAMODB} in the ARNs that servers return
 * @param label the time at which the stream was enabled, as text
 */
public record StreamArn(String service, String tableName, String label) {
  private static final String DYNAMODB = "aws:dynamodb";

  /** Null if it is not the ARN of a stream. */
  public static @Nullable StreamArn parse(String arn) {
    Arn parsed = Arn.parse(arn);
    if (parsed == null
        || parsed.partition().isEmpty()
        || parsed.service().isEmpty()
        || parsed.region().isEmpty()) {
      return null;
    }
    ResourcePath path = ResourcePath.parse(parsed.resource());
    if (path == null || !path.is(ResourcePath.STREAM) || hasControlCharacter(path.id())) {
      return null;
    }
    return new StreamArn(
        parsed.partition() + ":" + parsed.service(),
        Objects.requireNonNull(path.table()),
        path.id());
  }

  private static boolean hasControlCharacter(String label) {
    return label.chars().anyMatch(letter -> letter < 0x80 && Character.isISOControl(letter));
  }

  /** Whether it may be a stream of DynamoDB. */
  boolean isOfDynamoDb() {
    return service.equals(DYNAMODB);
  }
}
