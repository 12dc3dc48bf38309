package dev.partita.monitoring.alarm;

import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import dev.partita.monitoring.wire.ServiceException.Kind;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An alarm: what PutMetricAlarm said, and its state.
 *
 * @param members as DescribeAlarms returns them
 */
public record Alarm(Map<String, Object> members) {

  /** What an alarm says of its metric. */
  public enum State {
    OK("OKActions"),
    ALARM("AlarmActions"),
    INSUFFICIENT_DATA("InsufficientDataActions");

    /** The member with the actions for a transition to this state. */
    final String actions;

    State(String actions) {
      this.actions = actions;
    }
  }

  /** How a value is compared with the threshold. */
  public enum Comparison {
    GREATER_OR_EQUAL("GreaterThanOrEqualToThreshold", "greater than or equal to"),
    GREATER("GreaterThanThreshold", "greater than"),
    LESS("LessThanThreshold", "less than"),
    LESS_OR_EQUAL("LessThanOrEqualToThreshold", "less than or equal to");

    private final String awsName;
    private final String text;

    Comparison(String awsName, String text) {
      this.awsName = awsName;
      this.text = text;
    }

    /** Its name on AWS. */
    public String awsName() {
      return awsName;
    }

    /** Behind "was" and before the threshold. */
    String text() {
      return text;
    }

    boolean holds(double value, double threshold) {
      return switch (this) {
        case GREATER_OR_EQUAL -> value >= threshold;
        case GREATER -> value > threshold;
        case LESS -> value < threshold;
        case LESS_OR_EQUAL -> value <= threshold;
      };
    }
  }

  private static final List<String> TEXTS =
      List.of(
          "AlarmName",
          "AlarmDescription",
          "MetricName",
          "Namespace",
          "Statistic",
          "ExtendedStatistic",
          "Unit",
          "ComparisonOperator",
          "TreatMissingData",
          "EvaluateLowSampleCountPercentile");

  /** The members that evaluations change. */
  public static final List<String> STATE =
      List.of(
          "StateValue",
          "StateReason",
          "StateReasonData",
          "StateUpdatedTimestamp",
          "StateTransitionedTimestamp");

  private static final List<String> TIMES =
      List.of(
          "AlarmConfigurationUpdatedTimestamp",
          "StateUpdatedTimestamp",
          "StateTransitionedTimestamp");

  /**
   * The alarm that a request makes.
   *
   * @param before the one of this name, whose state it keeps; null if there is none
   * @throws ServiceException if the request is refused
   */
  static Alarm of(Parameters asked, @Nullable Alarm before, String arn, Instant now) {
    Map<String, Object> members = new LinkedHashMap<>();
    asked.text("AlarmName");
    for (String name : TEXTS) {
      members.put(name, asked.optionalText(name));
    }
    if (asked.has("Metrics")) {
      if (asked.has("MetricName")) {
        throw new ServiceException(
            Kind.INVALID_COMBINATION, "Metrics and MetricName cannot be used together.");
      }
      members.put("Metrics", asked.members().get("Metrics"));
    } else {
      asked.text("MetricName");
      asked.text("Namespace");
      if (!asked.has("Statistic") && !asked.has("ExtendedStatistic")) {
        throw new ServiceException(
            Kind.MISSING, "Must specify either Statistic or ExtendedStatistic");
      }
      members.put(
          "Dimensions",
          asked.structures("Dimensions").stream()
              .map(dimension ->
                  Map.of("Name", dimension.text("Name"), "Value", dimension.text("Value")))
              .toList());
      members.put("Period", asked.integer("Period"));
    }
    for (State state : State.values()) {
      members.put(state.actions, asked.texts(state.actions));
    }
    members.put("EvaluationWindow", asked.members().get("EvaluationWindow"));
    members.put("ActionsEnabled", asked.flag("ActionsEnabled", true));
    members.put("EvaluationPeriods", asked.integer("EvaluationPeriods"));
    if (asked.has("DatapointsToAlarm")) {
      members.put("DatapointsToAlarm", asked.integer("DatapointsToAlarm"));
    }
    members.put("Threshold", asked.number("Threshold"));
    members.put("AlarmArn", arn);
    members.put("AlarmConfigurationUpdatedTimestamp", now);
    if (before == null) {
      return new Alarm(members)
          .in(State.INSUFFICIENT_DATA, "Unchecked: Initial alarm creation", null, now);
    }
    STATE.forEach(name -> members.put(name, before.members.get(name)));
    return new Alarm(members);
  }

  private static Comparison comparison(String name) {
    return Arrays.stream(Comparison.values())
        .filter(comparison -> comparison.awsName.equals(name))
        .findFirst()
        .orElseThrow(() ->
            new ServiceException(
                Kind.INVALID_VALUE,
                "The value " + name + " for parameter ComparisonOperator is not supported."));
  }

  /** Reads what {@link #members} has become in a document. */
  static Alarm read(Parameters document) {
    Map<String, Object> members = new LinkedHashMap<>(document.members());
    for (String name : TIMES) {
      if (document.has(name)) {
        members.put(name, document.time(name));
      }
    }
    return new Alarm(members);
  }

  /**
   * The same alarm in another state.
   *
   * @param reasonData the reason as JSON; null for none
   */
  Alarm in(State state, String reason, @Nullable String reasonData, Instant now) {
    Map<String, Object> changed = new LinkedHashMap<>(members);
    boolean isNew = !state.name().equals(members.get("StateValue"));
    changed.put("StateValue", state.name());
    changed.put("StateReason", reason);
    changed.put("StateReasonData", reasonData);
    changed.put("StateUpdatedTimestamp", now);
    if (isNew) {
      changed.put("StateTransitionedTimestamp", now);
    }
    return new Alarm(changed);
  }

  /** The same alarm with one member changed. */
  Alarm with(String name, Object value) {
    Map<String, Object> changed = new LinkedHashMap<>(members);
    changed.put(name, value);
    return new Alarm(changed);
  }

  /** Its members, to be read by name. */
  public Parameters parameters() {
    return new Parameters(members);
  }

  /** Its name. */
  public String name() {
    return parameters().text("AlarmName");
  }

  /** Its state. */
  public State state() {
    return State.valueOf(parameters().text("StateValue"));
  }

  String reason() {
    return parameters().text("StateReason");
  }

  /** The actions for a transition to {@code state}. */
  List<String> actions(State state) {
    return parameters().texts(state.actions);
  }

  /** Those that are notifications. Scaling policies read the state themselves. */
  List<String> notified(State state) {
    return actions(state).stream().filter(action -> !action.contains(":scalingPolicy:")).toList();
  }

  /** Its members without those of its state. */
  Map<String, Object> configuration() {
    Map<String, Object> configuration = new LinkedHashMap<>(members);
    STATE.forEach(configuration::remove);
    return configuration;
  }

  Comparison comparison() {
    return comparison(parameters().text("ComparisonOperator"));
  }
}
