package dev.partita.monitoring.alarm;

import dev.partita.base.Clock;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.monitoring.alarm.Alarm.State;
import dev.partita.monitoring.documents.Documents;
import dev.partita.monitoring.documents.RecordFailures;
import dev.partita.monitoring.series.Series;
import dev.partita.monitoring.series.SeriesReader;
import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import dev.partita.monitoring.wire.ServiceException.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The alarms of the account. All methods wait. */
public final class Alarms {
  private static final Logger LOGGER = LoggerFactory.getLogger(Alarms.class);
  private static final String KIND = "alarm";
  private static final String TAGS = "alarm-tags";
  private static final int PAGE_MAX = 100;
  private static final int REASON_LENGTH_MAX = 1_023;

  private final Documents documents;
  private final ServerIdentity identity;
  private final Clock clock;
  private final RecordFailures failures = new RecordFailures();

  /** The alarms in {@code documents}. */
  public Alarms(Documents documents, ServerIdentity identity, Clock clock) {
    this.documents = documents;
    this.identity = identity;
    this.clock = clock;
  }

  private Instant now() {
    return Instant.ofEpochMilli(clock.wallMillis());
  }

  /** The ARN of an alarm. */
  public String arn(String name) {
    return "arn:aws:cloudwatch:"
        + identity.region()
        + ":"
        + identity.accountId()
        + ":alarm:"
        + name;
  }

  /** An alarm; null if there is none of this name. */
  public @Nullable Alarm find(String name) {
    Parameters found = documents.find(KIND, name);
    return found == null ? null : Alarm.read(found);
  }

  /** PutMetricAlarm. */
  public void put(Parameters asked) {
    String name = asked.text("AlarmName");
    Alarm before = find(name);
    keep(Alarm.of(asked, before, arn(name), now()));
    if (before == null && asked.has("Tags")) {
      changeTags(name, asked.structures("Tags"), List.of());
    }
  }

  private void keep(Alarm alarm) {
    documents.put(KIND, alarm.name(), alarm.members());
  }

  /** DeleteAlarms. */
  public void delete(List<String> names) {
    for (String name : names) {
      documents.delete(KIND, name);
      documents.delete(TAGS, name);
    }
  }

  /** An operation on alarms; null if the name is not one. */
  public @Nullable Map<String, ?> execute(String operation, Parameters asked) {
    return switch (operation) {
      case "PutMetricAlarm" -> {
        // Not in put: the generated names of scaling alarms can exceed the limit for clients.
        AlarmRules.check(asked);
        put(asked);
        yield Map.of();
      }
      case "DeleteAlarms" -> {
        delete(asked.texts("AlarmNames"));
        yield Map.of();
      }
      case "SetAlarmState" -> {
        setState(asked);
        yield Map.of();
      }
      case "EnableAlarmActions", "DisableAlarmActions" -> {
        boolean isEnabled = operation.startsWith("Enable");
        asked.texts("AlarmNames").stream()
            .map(this::find)
            .filter(Objects::nonNull)
            .forEach(alarm -> keep(alarm.with("ActionsEnabled", isEnabled)));
        yield Map.of();
      }
      case "DescribeAlarms" -> describe(asked);
      case "DescribeAlarmsForMetric" -> describeOfMetric(asked);
      case "ListTagsForResource" -> listTags(tagged(asked));
      case "TagResource" -> changeTags(tagged(asked), asked.structures("Tags"), List.of());
      case "UntagResource" -> changeTags(tagged(asked), List.of(), asked.texts("TagKeys"));
      default -> null;
    };
  }

  /** The name of the alarm whose tags a request is about. */
  private String tagged(Parameters asked) {
    String arn = asked.text("ResourceARN");
    String name = arn.startsWith(arn("")) ? arn.substring(arn("").length()) : "";
    if (name.isEmpty() || find(name) == null) {
      throw new ServiceException(Kind.RESOURCE_NOT_FOUND, "Resource " + arn + " does not exist");
    }
    return name;
  }

  private Map<String, Object> tags(String name) {
    Parameters tags = documents.find(TAGS, name);
    return tags == null ? new LinkedHashMap<>() : tags.members();
  }

  private Map<String, ?> listTags(String name) {
    return Map.of(
        "Tags",
        tags(name).entrySet().stream()
            .map(tag -> Map.of("Key", tag.getKey(), "Value", tag.getValue()))
            .toList());
  }

  private Map<String, ?> changeTags(String name, List<Parameters> added, List<String> removed) {
    Map<String, Object> tags = tags(name);
    added.forEach(tag -> tags.put(tag.text("Key"), tag.text("Value")));
    removed.forEach(tags::remove);
    documents.put(TAGS, name, tags);
    return Map.of();
  }

  private void setState(Parameters asked) {
    Alarm alarm = find(asked.text("AlarmName"));
    if (alarm == null) {
      throw new ServiceException(Kind.NOT_FOUND, "Alarm not found");
    }
    State state;
    try {
      state = State.valueOf(asked.text("StateValue"));
    } catch (IllegalArgumentException unknown) {
      throw new ServiceException(
          Kind.INVALID_VALUE,
          "The value of StateValue is not one of OK, ALARM, INSUFFICIENT_DATA.");
    }
    AlarmRules.checkLength("StateReason", asked.text("StateReason"), 0, REASON_LENGTH_MAX);
    keep(alarm.in(state, asked.text("StateReason"), now()));
  }

  private Map<String, ?> describe(Parameters asked) {
    List<String> names = asked.texts("AlarmNames");
    String prefix = asked.has("AlarmNamePrefix") ? asked.text("AlarmNamePrefix") : "";
    String after = asked.has("NextToken") ? asked.text("NextToken") : "";
    long limit = Math.clamp(asked.integer("MaxRecords", PAGE_MAX), 1, PAGE_MAX);
    List<Map<String, Object>> found = new ArrayList<>();
    Map<String, Object> answer = new LinkedHashMap<>();
    for (var all = documents.stream(KIND, prefix).iterator(); all.hasNext(); ) {
      Parameters document = all.next();
      Alarm alarm = Alarm.read(document);
      boolean isWanted =
          (names.isEmpty() || names.contains(alarm.name()))
              && alarm.name().compareTo(after) > 0
              && (!asked.has("StateValue") || asked.text("StateValue").equals(alarm.state().name()))
              && (!asked.has("ActionPrefix")
                  || document.texts("AlarmActions").stream()
                      .anyMatch(action -> action.startsWith(asked.text("ActionPrefix"))));
      if (isWanted && found.size() == limit) {
        answer.put("NextToken", String.valueOf(found.getLast().get("AlarmName")));
        break;
      } else if (isWanted) {
        found.add(alarm.members());
      }
    }
    answer.put("MetricAlarms", found);
    answer.put("CompositeAlarms", List.of());
    return answer;
  }

  private Map<String, ?> describeOfMetric(Parameters asked) {
    Series series = Series.of(asked);
    return Map.of(
        "MetricAlarms",
        documents.stream(KIND, "")
            .filter(document ->
                series != null && document.has("MetricName") && series.equals(Series.of(document)))
            .map(document -> Alarm.read(document).members())
            .toList());
  }

  /** Looks at all alarms, and keeps those whose state has changed. */
  public void check(SeriesReader reader) {
    documents.stream(KIND, "")
        .forEach(document ->
            failures.isolate(
                "alarm " + document.optionalText("AlarmName"),
                () -> check(Alarm.read(document), reader)));
  }

  private void check(Alarm before, SeriesReader reader) {
    Alarm after;
    try {
      after = AlarmCheck.of(before, reader);
    } catch (ServiceException invalid) {
      String reason = "Failed to evaluate the alarm: " + RecordFailures.message(invalid);
      if (!reason.equals(before.reason())) {
        keep(before.in(State.INSUFFICIENT_DATA, reason, now()));
      }
      throw invalid;
    }
    if (after.state() != before.state()) {
      keep(after);
      if (!before.name().startsWith("TargetTracking-")) {
        LOGGER.info("alarm {} is in state {}: {}", after.name(), after.state(), after.reason());
      }
    }
  }
}
