package dev.partita.engine.metadata;

import dev.partita.model.api.StreamViewType;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A stream of a table: the one that is enabled, or one that was and can still be read.
 *
 * @param streamId names the stream in change logs; never used again
 * @param label the time at which it was enabled, the end of its ARN
 * @param created milliseconds since 1970
 * @param disabled milliseconds since 1970, 0 while it is enabled
 */
public record StreamDescriptor(
    long streamId,
    String label,
    StreamViewType viewType,
    long created,
    long disabled,
    Map<String, String> tags,
    @Nullable ResourcePolicy policy) {

  /** A stream without a policy. */
  public StreamDescriptor(
      long streamId,
      String label,
      StreamViewType viewType,
      long created,
      long disabled,
      Map<String, String> tags) {
    this(streamId, label, viewType, created, disabled, tags, null);
  }

  /** A stream without tags. */
  public StreamDescriptor(
      long streamId, String label, StreamViewType viewType, long created, long disabled) {
    this(streamId, label, viewType, created, disabled, Map.of());
  }

  /** A copy with other tags. */
  public StreamDescriptor withTags(Map<String, String> newTags) {
    return new StreamDescriptor(streamId, label, viewType, created, disabled, newTags, policy);
  }

  /** A copy with another resource policy, or none. */
  public StreamDescriptor withPolicy(@Nullable ResourcePolicy other) {
    return new StreamDescriptor(streamId, label, viewType, created, disabled, tags, other);
  }

  /** Whether changes are still recorded. */
  public boolean isEnabled() {
    return disabled == 0;
  }

  /** A copy that was disabled at {@code now}. */
  public StreamDescriptor disabledAt(long now) {
    return new StreamDescriptor(streamId, label, viewType, created, now, tags, policy);
  }
}
