package dev.partita.monitoring.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.monitoring.alarm.Alarm.State;
import dev.partita.monitoring.metric.HistogramRecorder;
import dev.partita.monitoring.metric.MetricPoint;
import dev.partita.monitoring.series.Series;
import dev.partita.monitoring.series.SeriesSource;
import dev.partita.monitoring.wire.Parameters;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlarmCheckTest {
  /** Two minutes and five seconds into a period of five minutes. */
  private static final long NOW = 3_125;

  private static final Map<String, Object> LATENCY =
      Map.of(
          "Namespace",
          Series.NAMESPACE,
          "MetricName",
          "SuccessfulRequestLatency",
          "Dimensions",
          List.of(
              Map.of("Name", "TableName", "Value", "t"),
              Map.of("Name", "Operation", "Value", "GetItem")));

  /** Requests of 100 ms in the last complete minute. */
  private record Requests(int count) implements SeriesSource {
    @Override
    public long now() {
      return NOW;
    }

    @Override
    public List<Series> series(long from) {
      return List.of();
    }

    @Override
    public NavigableMap<Long, MetricPoint> read(Series series, long from, long to, long period) {
      HistogramRecorder histogram = new HistogramRecorder();
      for (int sample = 0; sample < count; sample++) {
        histogram.add(100);
      }
      NavigableMap<Long, MetricPoint> points = new TreeMap<>();
      if (count > 0 && to == 3_120) {
        points.put(
            to - period, new MetricPoint(100.0 * count, count, 100, 100, histogram.snapshot(true)));
      }
      return points;
    }
  }

  private static Map<String, Object> settings() {
    return new HashMap<>(
        Map.of(
            "AlarmName",
            "a",
            "EvaluationPeriods",
            1,
            "Threshold",
            10,
            "ComparisonOperator",
            "GreaterThanThreshold"));
  }

  private static Map<String, Object> ofPercentile(String percentile) {
    Map<String, Object> settings = settings();
    settings.putAll(LATENCY);
    settings.putAll(Map.of("Period", 300, "ExtendedStatistic", percentile));
    return settings;
  }

  private static Alarm check(Map<String, Object> settings, State before, int requests) {
    Alarm alarm = Alarm.of(new Parameters(settings), null, "arn", Instant.EPOCH);
    return AlarmCheck.of(alarm.in(before, "", null, Instant.EPOCH), new Requests(requests));
  }

  /** Source: AWS's emulator evaluation suite. */
  @ParameterizedTest
  @CsvSource({
    "p90, 99, ignore, OK",
    "p90, 99, evaluate, ALARM",
    "p90, 100, ignore, ALARM",
    "p99, 200, ignore, OK",
    "p99, 200, evaluate, ALARM"
  })
  void lowSampleCountsMayBeIgnored(String percentile, int requests, String policy, State state) {
    Map<String, Object> plain = ofPercentile(percentile);
    Map<String, Object> query = settings();
    Map<String, Object> stat = Map.of("Metric", LATENCY, "Period", 300, "Stat", percentile);
    query.put("Metrics", List.of(Map.of("Id", "m", "MetricStat", stat)));
    for (Map<String, Object> settings : List.of(plain, query)) {
      settings.put("EvaluateLowSampleCountPercentile", policy);
      assertEquals(state, check(settings, State.OK, requests).state());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "AWS/DynamoDB, , ALARM", "AWS/DynamoDB, missing, INSUFFICIENT_DATA",
    "AWS/DynamoDB, notBreaching, OK", "Custom, , INSUFFICIENT_DATA"
  })
  void alarmsOnDynamoDbKeepTheirStateWithoutData(String namespace, String treatment, State state) {
    Map<String, Object> settings = ofPercentile("p99");
    settings.put("Namespace", namespace);
    settings.put("TreatMissingData", treatment);
    assertEquals(state, check(settings, State.ALARM, 0).state());
  }

  @ParameterizedTest
  @CsvSource({"Milliseconds, ALARM", "Seconds, OK"})
  void anotherUnitHasNoData(String unit, State state) {
    Map<String, Object> settings = ofPercentile("p99");
    settings.put("Unit", unit);
    assertEquals(state, check(settings, State.OK, 5).state());
  }

  @Test
  void theReasonHasItsData() {
    String data = check(ofPercentile("p90"), State.OK, 5).parameters().text("StateReasonData");
    for (String part :
        List.of(
            "\"statistic\":\"p90\"",
            "\"recentDatapoints\":[100.0]",
            "\"threshold\":10.0",
            "\"sampleCount\":5.0,\"value\":100.0")) {
      assertTrue(data.contains(part), data);
    }
  }
}
