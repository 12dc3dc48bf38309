package dev.partita.monitoring.expression;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.monitoring.expression.MetricQueries.Result;
import dev.partita.monitoring.metric.Metric;
import dev.partita.monitoring.metric.MetricKey;
import dev.partita.monitoring.metric.MetricPoint;
import dev.partita.monitoring.series.Series;
import dev.partita.monitoring.series.SeriesSource;
import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests metric math with three metrics of six minutes.
 *
 * <p>Source: the tables of AWS, "Using math expressions with CloudWatch metrics"; answers of AWS,
 * October 2026.
 */
class MetricQueriesTest {
  private static final long MINUTE = 60;
  private static final String NONE = "-";

  /** By the name of the table. */
  private static final Map<String, String> METRICS =
      new TreeMap<>(Map.of("A", "1 3 - - 9 4", "B", "10 20 30 40 50 60", "C", "1 1 0 0 - -"));

  private static final SeriesSource SOURCE =
      new SeriesSource() {
        @Override
        public long now() {
          return 6 * MINUTE;
        }

        @Override
        public List<Series> series(long from) {
          return METRICS.keySet().stream().map(MetricQueriesTest::metric).toList();
        }

        @Override
        public NavigableMap<Long, MetricPoint> read(
            Series series, long from, long to, long period) {
          NavigableMap<Long, MetricPoint> points = new TreeMap<>();
          long at = 0;
          for (String value : METRICS.getOrDefault(series.table(), "").split(" ", -1)) {
            if (!value.equals(NONE) && !value.isEmpty()) {
              points.put(at, MetricPoint.of(Double.parseDouble(value)));
            }
            at += MINUTE;
          }
          return points;
        }
      };

  private static Series metric(String table) {
    return new Series(table, new MetricKey(Metric.CONSUMED_WRITE, ""));
  }

  private static Map<String, Object> metric(String id, String table) {
    return Map.of(
        "Id",
        id,
        "ReturnData",
        false,
        "MetricStat",
        Map.of(
            "Stat",
            "Sum",
            "Period",
            MINUTE,
            "Metric",
            new LinkedHashMap<>(metric(table).describe())));
  }

  private static List<Result> run(Map<String, Object> expression) {
    List<Object> queries =
        new ArrayList<>(List.of(metric("a", "A"), metric("b", "B"), metric("c", "C")));
    queries.add(expression);
    return new MetricQueries(new Parameters(Map.of("Queries", queries)), "Queries")
        .run(SOURCE, 0, 6 * MINUTE);
  }

  private static List<Result> run(String expression) {
    return run(Map.of("Id", "e1", "Expression", expression));
  }

  private static String text(Result result) {
    List<String> values = new ArrayList<>();
    for (long at = 0; at < 6 * MINUTE; at += MINUTE) {
      Double value = result.points().get(at);
      values.add(
          value == null
              ? NONE
              : value == Math.rint(value)
                  ? Long.toString(value.longValue())
                  : Double.toString(value));
    }
    return String.join(" ", values);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a + b                                 | 11 23 30 40 59 64
          100 / a                               | 100 33.333333333333336 - - 11.11111111111111 25
          a / c                                 | 1 3 - - - -
          -b ^ 2                                | -100 -400 -900 -1600 -2500 -3600
          b - 2 * 5 + 1                         | 1 11 21 31 41 51
          a < c                                 | 0 0 0 0 0 0
          b > 25 && a > 3                       | 0 0 0 0 1 1
          b > 55 OR c                           | 1 1 0 0 0 1
          IF(c, a, b)                           | 1 3 30 40 - -
          IF(c, 5, a)                           | 5 5 - - - -
          IF(b > 25, b)                         | - - 30 40 50 60
          IF(0, a, c)                           | 1 1 0 0 - -
          SUM([a, b])                           | 11 23 30 40 59 64
          AVG([a, b])                           | 5.5 11.5 15 20 29.5 32
          MAX(METRICS())                        | 10 20 30 40 50 60
          DATAPOINT_COUNT(METRICS())            | 3 3 2 2 2 2
          SUM(a) / DATAPOINT_COUNT(a) + 0 * b   | 4.25 4.25 4.25 4.25 4.25 4.25
          SUM(METRICS('a'))                     | 1 3 - - 9 4
          b / PERIOD(b) * 60                    | 10 20 30 40 50 60
          DIFF(a)                               | - 2 - - 6 -5
          DIFF_TIME(a)                          | - 60 - - 180 60
          RATE(a) * 180                         | - 6 - - 6 -15
          RUNNING_SUM(a)                        | 1 4 - - 13 17
          FILL(a, 0)                            | 1 3 0 0 9 4
          FILL(a, REPEAT)                       | 1 3 3 3 9 4
          FILL(a, LINEAR)                       | 1 3 5 7 9 4
          FILL(a, b)                            | 1 3 30 40 9 4
          TIME_SERIES(MAX(a))                   | 9 9 9 9 9 9
          MINUTE(a)                             | 0 1 2 3 4 5
          DAY(a)                                | 4 4 4 4 4 4
          FIRST(SORT(METRICS(), AVG, DESC))     | 10 20 30 40 50 60
          LAST(SLICE([a, b, c], 0, 2))          | 10 20 30 40 50 60
          METRIC_COUNT([a, b]) * c              | 2 2 0 0 - -
          CEIL(LOG10(b))                        | 1 2 2 2 2 2
          SUM(SEARCH('{AWS/DynamoDB,TableName} \
          MetricName="ConsumedWriteCapacityUnits"', 'Sum', 60)) \
          | 12 24 30 40 59 64
          SUM(SEARCH('Namespace="AWS/DynamoDB" "TableName"=("A" OR "B")', 'Sum')) \
          | 11 23 30 40 59 64
          SUM(SEARCH('consumedWrite NOT TableName=B', 'Sum', 60)) \
          | 2 4 0 0 9 4
          """)
  void expressionsAreEvaluated(String expression, String values) {
    List<Result> results = run(expression);
    assertEquals(1, results.size());
    assertEquals(values, text(results.getFirst()));
    assertEquals("e1", results.getFirst().label());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          m9 + a          | Error in expression 'e1': ID 'm9' not found
          NOPE(a)         | Error in expression 'e1': Function 'NOPE' not found
          SUM(            | Error in expression 'e1': Invalid syntax
          a b             | Error in expression 'e1': Invalid syntax
          abs(a)          | Error in expression 'e1': Invalid syntax
          SUM(a) \
          | Error in expression 'e1': The return value of the expression must be \
          TimeSeries or Array[TimeSeries]
          MAX([a, 1]) \
          | Error in expression 'e1': Unsupported operand type(s) for MAX: \
          '[Array[TimeSeries, Scalar]]'
          a / PERIOD([a]) \
          | Error in expression 'e1': Unsupported operand type(s) for PERIOD: '[Array[TimeSeries]]'
          e1 + a          | Circular dependency between expressions: e1 -> e1
          """)
  void wrongExpressionsAreRefused(String expression, String message) {
    assertEquals(message, assertThrows(ServiceException.class, () -> run(expression)).getMessage());
  }

  @Test
  void nestingIsBounded() {
    String deep = "(".repeat(1_000) + "a" + ")".repeat(1_000);
    assertThrows(ServiceException.class, () -> run(deep));
  }

  private static List<String> labels(String expression, String label) {
    return run(Map.of("Id", "e1", "Expression", expression, "Label", label)).stream()
        .map(Result::label)
        .toList();
  }

  @Test
  void labelsTellTimeSeriesApart() {
    String search = "SEARCH('{AWS/DynamoDB,TableName}', 'Sum', 60)";
    assertEquals(List.of("A", "B", "C"), run(search).stream().map(Result::label).toList());
    assertEquals(List.of("Table A", "Table B", "Table C"), labels(search, "Table"));
    assertEquals(
        List.of("A|&|A 9", "B|&|B 60", "C|&|C 1"),
        labels(search, "${LABEL}|&|${PROP('Dim.TableName')} ${MAX}"));
    assertEquals(List.of("Rate"), labels("a / b", "Rate"));
  }

  /** Each query applies {@code step} to the previous one, which is written as {@code #}. */
  private static MetricQueries chain(int length, String step) {
    List<Object> queries = new ArrayList<>(List.of(metric("e0", "A")));
    for (int index = 1; index <= length; index++) {
      queries.add(
          Map.of(
              "Id",
              "e" + index,
              "Expression",
              step.replace("#", "e" + (index - 1)),
              "ReturnData",
              index == length));
    }
    return new MetricQueries(new Parameters(Map.of("Queries", queries)), "Queries");
  }

  @Test
  void expressionsCannotExhaustStackOrHeap() {
    assertThrows(ServiceException.class, () -> chain(400, "#" + "+1".repeat(500)).checkForAlarm());
    assertThrows(ServiceException.class, () -> chain(40, "[#,#,#]").checkForAlarm());
    for (String step : List.of("TIME_SERIES(1)", "FILL(#, 0)", "MINUTE(#)")) {
      assertThrows(ServiceException.class, () -> chain(1, step).run(SOURCE, -1L << 40, 0));
    }
    assertEquals(1, run("SUM(METRICS('" + "x".repeat(2_000) + "'))").size());
  }

  @Test
  void timesInLabelsHaveTheRequestedZone() {
    Map<String, Object> query =
        Map.of("Id", "e1", "Expression", "a", "Label", "${MAX_TIME} ${FIRST_TIME}");
    Map<String, Object> request =
        Map.of(
            "Queries", List.of(metric("a", "A"), query),
            "LabelOptions", Map.of("Timezone", "+0130"));
    assertEquals(
        "1970-01-01T01:34:00+01:30 1970-01-01T01:30:00+01:30",
        new MetricQueries(new Parameters(request), "Queries")
            .run(SOURCE, 0, 6 * MINUTE)
            .getFirst()
            .label());
  }
}
