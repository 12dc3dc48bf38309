package dev.partita.monitoring.series;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.partita.monitoring.metric.HistogramRecorder;
import dev.partita.monitoring.metric.Metric;
import dev.partita.monitoring.metric.MetricKey;
import dev.partita.monitoring.metric.MetricPoint;
import dev.partita.monitoring.metric.TablePoints;
import dev.partita.monitoring.wire.ServiceException;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExtendedStatisticTest {
  private static final MetricKey KEY = new MetricKey(Metric.LATENCY, "GetItem");
  private static final double ERROR_MAX = 0.032;

  private static MetricPoint point(double... values) {
    HistogramRecorder recorder = new HistogramRecorder();
    Arrays.stream(values).forEach(recorder::add);
    DoubleSummaryStatistics all = Arrays.stream(values).summaryStatistics();
    return new MetricPoint(
        all.getSum(), all.getCount(), all.getMin(), all.getMax(), recorder.snapshot(true));
  }

  private static byte[] encode(MetricPoint point) {
    TablePoints points = new TablePoints();
    points.add(KEY, point);
    return points.encode();
  }

  private static MetricPoint decode(byte[] record) {
    return Objects.requireNonNull(TablePoints.decode(record).points().get(KEY));
  }

  @Test
  void percentilesOfStoredAndMergedMinutesAreWithinTheErrorBound() {
    Random random = new Random(Long.getLong("partita.seed", 1));
    for (int round = 0; round < 100; round++) {
      double[] values = random.doubles(2 + random.nextInt(3_000), -3, 11).map(Math::exp).toArray();
      int cut = 1 + random.nextInt(values.length - 1);
      MetricPoint merged =
          decode(encode(point(Arrays.copyOfRange(values, 0, cut))))
              .plus(decode(encode(point(Arrays.copyOfRange(values, cut, values.length)))));
      assertEquals(point(values).histogram(), merged.histogram());
      Arrays.sort(values);
      for (int tenths : new int[] {0, 10, 500, 900, 990, 999, 1_000}) {
        double exact = values[Math.max(0, Math.ceilDiv(tenths * values.length, 1_000) - 1)];
        assertEquals(exact, Aggregation.parse("p" + tenths / 10.0).of(merged), exact * ERROR_MAX);
      }
    }
  }

  /** Of 70 samples of 1 ms, 20 of 10 ms and 10 of 1,000 ms. */
  @ParameterizedTest
  @CsvSource({
    "p70, 1",
    "p70.1, 10",
    "P90, 10",
    "p99, 1000",
    "tm90, 3",
    "TM(70%:), 340",
    "TM(5:50), 10",
    "IQM, 1.9",
    "tc90, 90",
    "TC(5:), 30",
    "ts90, 270",
    "wm90, 3.7",
    "WM(2:20), 5.4",
    "WM(70%:90%), 10",
    "PR(:50), 90",
    "PR(5:50), 20",
    "TM(2000:), NaN"
  })
  void rangesFollowTheDefinitions(String name, double expected) {
    MetricPoint point =
        point(IntStream.range(0, 100).mapToDouble(n -> n < 70 ? 1 : n < 90 ? 10 : 1_000).toArray());
    double tolerance = Double.isNaN(expected) ? 0 : expected * ERROR_MAX;
    assertEquals(expected, Aggregation.parse(name).of(point), tolerance);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"p", "p101", "p-1", "pizza", "tm", "TM(90%:10%)", "TM(1:9%)", "PR(1%:9%)", "sum"})
  void unknownNamesAreRejected(String name) {
    assertThrows(ServiceException.class, () -> Aggregation.parse(name));
  }

  @ParameterizedTest
  @CsvSource({
    "p90, 99, true",
    "p90, 100, false",
    "p99, 999, true",
    "p10, 99, true",
    "tm90, 1, false"
  })
  void tooFewSamplesDependOnThePercentile(String name, int count, boolean isTooFew) {
    assertEquals(
        isTooFew, ExtendedStatistic.parse(name).hasTooFewSamples(MetricPoint.events(count)));
  }

  @Test
  void valuesOutsideTheBucketsKeepTheirExtremes() {
    MetricPoint point = point(0, 1e-9, 5, 1e9);
    assertEquals(0, Aggregation.parse("p0").of(point));
    assertEquals(1e9, Aggregation.parse("p100").of(point));
    assertEquals(5, Aggregation.parse("p75").of(point), 5 * ERROR_MAX);
  }

  @Test
  void minutesOfOlderBuildsAreReadAndGiveNoPartialPercentile() {
    FieldWriter fields =
        new FieldWriter()
            .integer(1, Metric.LATENCY.code())
            .text(2, "GetItem")
            .integer(3, 9_000)
            .integer(4, 2)
            .integer(5, 4_000)
            .integer(6, 5_000);
    MetricPoint old = decode(new FieldWriter().nested(1, fields).toRecord());
    assertEquals(new MetricPoint(9, 2, 4, 5), old);
    MetricPoint mixed = old.plus(point(1));
    assertNull(mixed.histogram());
    assertEquals(10, Statistic.SUM.of(mixed));
    assertEquals(Double.NaN, Aggregation.parse("p50").of(mixed));
  }

  @Test
  void theFieldsThatOlderBuildsReadAreUnchanged() {
    FieldReader fields = FieldReader.ofRecord(encode(point(4, 5))).nested(1).getFirst();
    assertEquals(
        Arrays.asList(18L, 9_000L, 2L, 4_000L, 5_000L),
        IntStream.of(1, 3, 4, 5, 6).mapToObj(field -> fields.integer(field, -1)).toList());
    // Buckets 160 and 164, one sample each.
    assertEquals("[-96, 1, 1, 4, 1]", Arrays.toString(fields.bytes(7)));
  }

  @Test
  void recordingDoesNotAllocate() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    HistogramRecorder recorder = new HistogramRecorder();
    int count = 1_000_000;
    long before = threads.getCurrentThreadAllocatedBytes();
    for (int sample = 0; sample < count; sample++) {
      recorder.add(sample / 100.0);
    }
    // Less than a byte for each, because linking the first call allocates.
    assertTrue(threads.getCurrentThreadAllocatedBytes() - before < count);
    assertEquals(count, Arrays.stream(recorder.snapshot(true).counts()).sum());
    assertEquals(0, Arrays.stream(recorder.snapshot(false).counts()).sum());
  }
}
