package dev.partita.monitoring.alarm;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.monitoring.alarm.Alarm.State;
import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.TreeCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The JSON documents that CloudWatch embeds in alarms, their history and their notifications. */
final class AlarmJson {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSZ", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private AlarmJson() {}

  static String time(Instant time) {
    return TIME.format(time);
  }

  static String write(Map<String, ?> members) {
    return new String(TreeCodec.JSON.write(members), StandardCharsets.UTF_8);
  }

  /** Whether a text is exactly one JSON value. */
  static boolean isJson(String text) {
    try (JsonParser parser = new JsonFactory().createParser(text)) {
      return parser.nextToken() != null && parser.skipChildren().nextToken() == null;
    } catch (IOException malformed) {
      return false;
    }
  }

  /** The state of an alarm as HistoryData has it. */
  static Map<String, Object> state(Alarm alarm) {
    Map<String, Object> state = new LinkedHashMap<>();
    state.put("stateValue", alarm.state().name());
    state.put("stateReason", alarm.reason());
    String data = alarm.parameters().optionalText("StateReasonData");
    if (data != null) {
      try {
        state.put("stateReasonData", TreeCodec.JSON.read(data.getBytes(StandardCharsets.UTF_8)));
      } catch (IOException notAnObject) {
        state.put("stateReasonData", data);
      }
    }
    return state;
  }

  /** The configuration of an alarm as HistoryData has it, with names in camel case. */
  static Map<String, Object> configuration(Alarm alarm) {
    Map<String, Object> members = new LinkedHashMap<>();
    alarm
        .configuration()
        .forEach((name, value) ->
            members.put(
                name.equals("OKActions")
                    ? "okActions"
                    : Character.toLowerCase(name.charAt(0)) + name.substring(1),
                value instanceof Instant instant ? time(instant) : value));
    return members;
  }

  /** The message that CloudWatch publishes to an SNS topic when an alarm changes its state. */
  static byte[] notification(Alarm before, Alarm after, ServerIdentity identity) {
    Parameters alarm = after.parameters();
    Map<String, Object> message = new LinkedHashMap<>();
    message.put("AlarmName", after.name());
    message.put("AlarmDescription", alarm.optionalText("AlarmDescription"));
    message.put("AWSAccountId", identity.accountId());
    message.put("NewStateValue", after.state().name());
    message.put("NewStateReason", after.reason());
    message.put("StateChangeTime", time(alarm.time("StateTransitionedTimestamp")));
    message.put("Region", identity.region());
    message.put("AlarmArn", alarm.text("AlarmArn"));
    message.put("OldStateValue", before.state().name());
    for (State state : State.values()) {
      message.put(state.actions, after.actions(state));
    }
    message.put("Trigger", trigger(alarm));
    return TreeCodec.JSON.write(message);
  }

  private static Map<String, Object> trigger(Parameters alarm) {
    Map<String, Object> trigger = alarm.members();
    trigger
        .keySet()
        .retainAll(
            List.of(
                "MetricName",
                "Namespace",
                "ExtendedStatistic",
                "Unit",
                "Metrics",
                "Period",
                "EvaluationPeriods",
                "DatapointsToAlarm",
                "ComparisonOperator",
                "Threshold",
                "TreatMissingData",
                "EvaluateLowSampleCountPercentile"));
    if (alarm.has("MetricName")) {
      String statistic = alarm.optionalText("Statistic");
      trigger.put("StatisticType", statistic == null ? "ExtendedStatistic" : "Statistic");
      trigger.put(
          "Statistic",
          statistic == null ? null : statistic.replace("eC", "e_C").toUpperCase(Locale.ROOT));
      trigger.put(
          "Dimensions",
          alarm.structures("Dimensions").stream()
              .map(one -> Map.of("name", one.text("Name"), "value", one.text("Value")))
              .toList());
    }
    return trigger;
  }
}
