package dev.partita.monitoring.definition;

import dev.partita.base.arn.ResourcePath;
import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import dev.partita.monitoring.wire.TreeCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The request that creates one alarm or one part of auto scaling.
 *
 * @param request for TagResource, it names the target by resource and dimension
 */
public record Definition(String operation, Map<String, Object> request) {
  /** Reads the result of {@link #text}. Only parsed definitions can be compared. */
  public static Definition parse(String text) throws IOException {
    Parameters stored = new Parameters(TreeCodec.JSON.read(text.getBytes(StandardCharsets.UTF_8)));
    return new Definition(stored.text("Operation"), stored.structure("Request").members());
  }

  /** Its stored form. */
  public String text() {
    return new String(
        TreeCodec.JSON.write(
            new TreeMap<>(Map.of("Operation", operation, "Request", new TreeMap<>(request)))),
        StandardCharsets.UTF_8);
  }

  /** A unique name, for operators. */
  public String name() {
    return switch (operation) {
      case "PutMetricAlarm" -> "alarm " + request.get("AlarmName");
      case "RegisterScalableTarget" -> target();
      case "PutScalingPolicy" -> target() + ", policy " + request.get("PolicyName");
      case "PutScheduledAction" -> target() + ", action " + request.get("ScheduledActionName");
      case "TagResource" -> target() + ", tags";
      default ->
          throw new ServiceException(
              ServiceException.Kind.VALIDATION, operation + " needs a later version");
    };
  }

  /** The name of its scalable target. */
  public String target() {
    return "scalable target " + request.get("ResourceId") + " " + request.get("ScalableDimension");
  }

  /** The table that it scales; null for an alarm. */
  public @Nullable String table() {
    ResourcePath path =
        request.get("ResourceId") instanceof String id ? ResourcePath.parse(id) : null;
    return path == null ? null : path.table();
  }
}
