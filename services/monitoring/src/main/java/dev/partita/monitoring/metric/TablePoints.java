package dev.partita.monitoring.metric;

import dev.partita.base.Bytes;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.util.HashMap;
import java.util.Map;

/** Values of one table in one period, by metric. Not thread-safe. */
public final class TablePoints {
  private static final int POINT = 1;

  /** Optional, in sums. Builds that do not know it skip it, so it needs no new format. */
  private static final int LAST_MINUTE = 2;

  private static final int METRIC = 1;
  private static final int DETAIL = 2;
  private static final int SUM = 3;
  private static final int COUNT = 4;
  private static final int LEAST = 5;
  private static final int MOST = 6;

  /** Optional. Builds that do not know it skip it, so it needs no new format. */
  private static final int HISTOGRAM = 7;

  /** Fractions are stored as thousandths. */
  private static final double PARTS = 1_000;

  private final Map<MetricKey, MetricPoint> points = new HashMap<>();

  /** Reads what {@link #encode} has made. */
  public static TablePoints decode(byte[] record) {
    TablePoints decoded = new TablePoints();
    for (FieldReader point : FieldReader.ofRecord(record).nested(POINT)) {
      Metric metric = Metric.ofCode((int) point.integer(METRIC, 0));
      if (metric != null) {
        decoded.add(
            new MetricKey(metric, point.text(DETAIL)),
            new MetricPoint(
                point.integer(SUM, 0) / PARTS,
                point.integer(COUNT, 0),
                point.integer(LEAST, 0) / PARTS,
                point.integer(MOST, 0) / PARTS,
                point.has(HISTOGRAM) ? new Histogram(Bytes.wrap(point.bytes(HISTOGRAM))) : null));
      }
    }
    return decoded;
  }

  /** The points as they are stored; see docs/internals/formats.md. */
  public byte[] encode() {
    return toFields().toRecord();
  }

  /** The same for the sum of several minutes, with the key of the one that was added last. */
  public byte[] encodeSum(String lastMinute) {
    return toFields().text(LAST_MINUTE, lastMinute).toRecord();
  }

  /** The key that was given to {@link #encodeSum}; empty for other records. */
  public static String lastMinute(byte[] record) {
    return FieldReader.ofRecord(record).text(LAST_MINUTE);
  }

  private FieldWriter toFields() {
    FieldWriter out = new FieldWriter();
    points.forEach((key, point) -> {
      FieldWriter fields =
          new FieldWriter()
              .integer(METRIC, key.metric().code())
              .integer(SUM, Math.round(point.sum() * PARTS))
              .integer(COUNT, point.count())
              .integer(LEAST, Math.round(point.least() * PARTS))
              .integer(MOST, Math.round(point.most() * PARTS));
      Histogram histogram = point.histogram();
      if (histogram != null) {
        fields.bytes(HISTOGRAM, histogram.encoded().array());
      }
      out.nested(POINT, key.detail().isEmpty() ? fields : fields.text(DETAIL, key.detail()));
    });
    return out;
  }

  /** Adds a value, or several. */
  public void add(MetricKey key, MetricPoint point) {
    points.merge(key, point, MetricPoint::plus);
  }

  /** Adds all values of another period or node. */
  public void add(TablePoints other) {
    other.points.forEach(this::add);
  }

  /** All values. */
  public Map<MetricKey, MetricPoint> points() {
    return points;
  }
}
