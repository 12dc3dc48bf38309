package dev.partita.monitoring.scaling;

import dev.partita.engine.capacity.Throttle.Access;
import dev.partita.monitoring.alarm.Alarm;
import dev.partita.monitoring.alarm.Alarm.Comparison;
import dev.partita.monitoring.alarm.Alarms;
import dev.partita.monitoring.metric.Metric;
import dev.partita.monitoring.series.Series;
import dev.partita.monitoring.wire.Parameters;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A policy that tracks a share of the provisioned units, by four alarms.
 *
 * <p>Source: answers of AWS, October 2026.
 *
 * @param document as it is kept
 */
record ScalingPolicy(ScalableResource resource, Parameters document) {
  private static final double PERCENT = 100;
  private static final int MINUTE = 60;

  /** Units are lowered when they are used by so many percent less than the target. */
  private static final double SLACK = 20;

  /** The alarms. The first two change the units, the others show that somebody else did. */
  enum AlarmKind {
    HIGH("AlarmHigh", Comparison.GREATER, 2, MINUTE),
    LOW("AlarmLow", Comparison.LESS, 15, MINUTE),
    PROVISIONED_HIGH("ProvisionedCapacityHigh", Comparison.GREATER, 3, 5 * MINUTE),
    PROVISIONED_LOW("ProvisionedCapacityLow", Comparison.LESS, 3, 5 * MINUTE);

    private final String text;
    private final Comparison comparison;
    private final int periods;
    private final int periodSeconds;

    AlarmKind(String text, Comparison comparison, int periods, int periodSeconds) {
      this.text = text;
      this.comparison = comparison;
      this.periods = periods;
      this.periodSeconds = periodSeconds;
    }
  }

  static ScalingPolicy of(Parameters document) {
    return new ScalingPolicy(ScalableResource.of(document), document);
  }

  /** A copy with only what the scaler needs; throws if any of that is invalid. */
  ScalingPolicy validated() {
    double percent = configuration().number("TargetValue");
    ScalingService.checkTarget(resource, percent);
    Map<String, Object> settings =
        Map.of(
            "TargetValue",
            percent,
            "ScaleOutCooldown",
            cooldownSeconds(true),
            "ScaleInCooldown",
            cooldownSeconds(false),
            "DisableScaleIn",
            !mayScaleIn());
    return new ScalingPolicy(
        resource,
        new Parameters(
            Map.of(
                "PolicyName",
                name(),
                "PolicyARN",
                document.text("PolicyARN"),
                "TargetTrackingScalingPolicyConfiguration",
                settings)));
  }

  String name() {
    return document.text("PolicyName");
  }

  private Parameters configuration() {
    return document.structure("TargetTrackingScalingPolicyConfiguration");
  }

  /** How much of the units should be used, from 0 to 1. */
  double target() {
    return configuration().number("TargetValue") / PERCENT;
  }

  long cooldownSeconds(boolean isOut) {
    return configuration().integer(isOut ? "ScaleOutCooldown" : "ScaleInCooldown", 0);
  }

  boolean mayScaleIn() {
    return !configuration().flag("DisableScaleIn", false);
  }

  String alarmName(AlarmKind kind) {
    String id = document.text("PolicyARN") + kind.text;
    return "TargetTracking-%s-%s-%s"
        .formatted(
            resource.id(), kind.text, UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)));
  }

  List<String> alarmNames() {
    List<String> names = new ArrayList<>();
    for (AlarmKind kind : AlarmKind.values()) {
      names.add(alarmName(kind));
    }
    return names;
  }

  /** AWS's threshold for targets up to the slack is unknown; zero would never scale in. */
  private double lowShare() {
    return target() > SLACK / PERCENT ? target() - SLACK / PERCENT : target() / 2;
  }

  private double threshold(AlarmKind kind, long units) {
    return switch (kind) {
      case HIGH -> target() * MINUTE * units;
      case LOW -> lowShare() * MINUTE * units;
      case PROVISIONED_HIGH, PROVISIONED_LOW -> units;
    };
  }

  /** Creates the alarms, or adapts their thresholds to these units; false if all were right. */
  boolean setAlarms(Alarms alarms, long units) {
    boolean changed = false;
    for (AlarmKind kind : AlarmKind.values()) {
      Alarm present = alarms.find(alarmName(kind));
      // Thresholds are products of percents.
      double threshold = Math.round(threshold(kind, units) * PERCENT) / PERCENT;
      if (present == null || present.parameters().number("Threshold") != threshold) {
        alarms.put(new Parameters(alarm(kind, threshold)));
        changed = true;
      }
    }
    return changed;
  }

  private Map<String, Object> alarm(AlarmKind kind, double threshold) {
    boolean isOfUse = kind == AlarmKind.HIGH || kind == AlarmKind.LOW;
    boolean isRead = resource.access() == Access.READ;
    Metric metric =
        isOfUse
            ? (isRead ? Metric.CONSUMED_READ : Metric.CONSUMED_WRITE)
            : (isRead ? Metric.PROVISIONED_READ : Metric.PROVISIONED_WRITE);
    Map<String, Object> alarm = new LinkedHashMap<>();
    alarm.put("AlarmName", alarmName(kind));
    alarm.put(
        "AlarmDescription",
        "DO NOT EDIT OR DELETE. For TargetTrackingScaling policy "
            + document.text("PolicyARN")
            + ".");
    alarm.put("AlarmActions", List.of(document.text("PolicyARN")));
    alarm.put("MetricName", metric.awsName());
    alarm.put("Namespace", Series.NAMESPACE);
    alarm.put("Statistic", isOfUse ? "Sum" : "Average");
    alarm.put("Dimensions", dimensions(resource.table(), resource.index()));
    alarm.put("Period", kind.periodSeconds);
    alarm.put("EvaluationPeriods", kind.periods);
    alarm.put("Threshold", threshold);
    alarm.put("ComparisonOperator", kind.comparison.awsName());
    return alarm;
  }

  private static List<Map<String, Object>> dimensions(String table, @Nullable String index) {
    List<Map<String, Object>> dimensions = new ArrayList<>();
    dimensions.add(Map.of("Name", "TableName", "Value", table));
    if (index != null) {
      dimensions.add(Map.of("Name", "GlobalSecondaryIndexName", "Value", index));
    }
    return dimensions;
  }

  /** The policy as clients see it. */
  Map<String, Object> describe(Alarms alarms) {
    Map<String, Object> members = document.members();
    members.put("CreationTime", document.time("CreationTime"));
    members.put(
        "Alarms",
        alarmNames().stream()
            .map(name -> Map.of("AlarmName", name, "AlarmARN", alarms.arn(name)))
            .toList());
    return members;
  }
}
