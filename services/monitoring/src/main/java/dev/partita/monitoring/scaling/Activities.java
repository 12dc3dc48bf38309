package dev.partita.monitoring.scaling;

import dev.partita.monitoring.documents.Documents;
import dev.partita.monitoring.wire.Parameters;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What auto scaling did in the last six weeks. */
final class Activities {
  static final String KIND = "scaling-activity";

  /** Activities that changed nothing. They are listed only on request. */
  private static final String SKIPPED = "scaling-skipped";

  private static final long KEPT_SECONDS = Duration.ofDays(42).toSeconds();

  private final Documents documents;

  Activities(Documents documents) {
    this.documents = documents;
  }

  /**
   * Remembers a change of units.
   *
   * @param cause in a sentence
   * @param failure why it was refused; null if it was not
   */
  void add(
      ScalableResource resource, long units, String cause, @Nullable String failure, Instant now) {
    String kind = resource.access().name().toLowerCase(Locale.ROOT);
    Map<String, Object> activity = resource.members();
    activity.put("Description", "Setting %s capacity units to %d.".formatted(kind, units));
    activity.put("StatusCode", failure == null ? "Successful" : "Failed");
    activity.put(
        "StatusMessage",
        failure == null
            ? "Successfully set %s capacity units to %d. Change successfully fulfilled by dynamodb."
                .formatted(kind, units)
            : "Failed to set %s capacity units to %d. Reason: Failed updating table: %s."
                .formatted(kind, units, failure));
    put(KIND, activity, cause, now);
  }

  /** Records that a policy wanted to scale beyond the maximum or minimum of its target. */
  void addSkipped(
      ScalableResource resource, boolean isAtMax, long units, String cause, Instant now) {
    String bound = isAtMax ? "Max" : "Min";
    Map<String, Object> activity = resource.members();
    activity.put("Description", "Attempting to scale due to alarm triggered");
    activity.put("StatusCode", "Failed");
    activity.put(
        "NotScaledReasons",
        List.of(Map.of("Code", "AlreadyAt" + bound + "Capacity", bound + "Capacity", units)));
    put(SKIPPED, activity, cause, now);
  }

  private void put(String kind, Map<String, Object> activity, String cause, Instant now) {
    String id = UUID.randomUUID().toString();
    activity.put("ActivityId", id);
    activity.put("Cause", cause);
    activity.put("StartTime", now);
    activity.put("EndTime", now);
    documents.put(kind, key(now, id), activity, now.getEpochSecond() + KEPT_SECONDS);
  }

  /** They are kept in the order of time. */
  static String key(Instant time, String id) {
    return "%013d/%s".formatted(time.toEpochMilli(), id);
  }

  /** DescribeScalingActivities: the latest first. */
  Map<String, ?> describe(Parameters asked) {
    List<Parameters> all = new ArrayList<>(documents.list(KIND, ""));
    if (asked.flag("IncludeNotScaledActivities", false)) {
      all.addAll(documents.list(SKIPPED, ""));
      all.sort(Comparator.comparing(activity -> activity.time("StartTime")));
    }
    Collections.reverse(all);
    List<Map<String, Object>> wanted =
        all.stream()
            .filter(activity -> ScalingService.isWanted(activity, asked, "ResourceId"))
            .map(Activities::members)
            .toList();
    return Pages.of("ScalingActivities", wanted, asked);
  }

  private static Map<String, Object> members(Parameters activity) {
    Map<String, Object> members = activity.members();
    members.put("StartTime", activity.time("StartTime"));
    members.put("EndTime", activity.time("EndTime"));
    return members;
  }
}
