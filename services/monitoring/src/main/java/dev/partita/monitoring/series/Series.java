package dev.partita.monitoring.series;

import dev.partita.monitoring.metric.Metric;
import dev.partita.monitoring.metric.MetricKey;
import dev.partita.monitoring.requests.TableRequestPoints;
import dev.partita.monitoring.wire.Parameters;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One metric of one table, index or operation.
 *
 * @param table its name; empty for those of the account
 */
public record Series(String table, MetricKey key) {
  /** The namespace of DynamoDB's metrics. */
  public static final String NAMESPACE = "AWS/DynamoDB";

  /** The namespace of DAX's metrics. */
  public static final String DAX_NAMESPACE = "AWS/DAX";

  private static final String CLUSTER = "ClusterId";
  private static final String NODE = "NodeId";
  private static final String TABLE = "TableName";
  private static final String INDEX = "GlobalSecondaryIndexName";
  private static final String VECTOR_INDEX = "VectorIndexName";
  private static final String OPERATION = "Operation";
  private static final String STREAM = "StreamLabel";
  private static final String RECEIVING_REGION = "ReceivingRegion";
  private static final String GET_RECORDS = "GetRecords";

  /**
   * What a request names; null if DynamoDB has no such metric, of which there are no values then.
   *
   * @param metric has Namespace, MetricName and Dimensions
   */
  public static @Nullable Series of(Parameters metric) {
    Metric named = Metric.named(metric.text("MetricName"));
    Map<String, String> dimensions = new LinkedHashMap<>();
    for (Parameters dimension : metric.structures("Dimensions")) {
      dimensions.put(dimension.text("Name"), dimension.text("Value"));
    }
    String namespace = metric.text("Namespace");
    if (named == null || !namespace.equals(namespace(named))) {
      return null;
    }
    if (named.of() == Metric.Of.DAX) {
      String detail =
          dimensions.getOrDefault(CLUSTER, "")
              + (dimensions.containsKey(NODE) ? "/" + dimensions.get(NODE) : "");
      Series series = new Series(TableRequestPoints.DAX, new MetricKey(named, detail));
      return series.dimensionValues().equals(dimensions) ? series : null;
    }
    String table = dimensions.remove(TABLE);
    String detail =
        switch (named.of()) {
          case RESOURCE -> dimensions.isEmpty() ? "" : dimensions.remove(INDEX);
          case INDEX -> dimensions.remove(INDEX);
          case VECTOR_INDEX -> dimensions.remove(VECTOR_INDEX);
          case OPERATION -> dimensions.remove(OPERATION);
          case STREAM ->
              GET_RECORDS.equals(dimensions.remove(OPERATION)) ? dimensions.remove(STREAM) : null;
          case REPLICA -> dimensions.remove(RECEIVING_REGION);
          case TABLE, DAX, ACCOUNT -> "";
        };
    boolean isOfTable = named.of() != Metric.Of.ACCOUNT;
    return detail == null || !dimensions.isEmpty() || isOfTable == (table == null)
        ? null
        : new Series(
            table == null ? TableRequestPoints.ACCOUNT : table, new MetricKey(named, detail));
  }

  /**
   * Like {@link #of(Parameters)}, but also null if the metric has another unit.
   *
   * @param unit null for any
   */
  public static @Nullable Series of(Parameters metric, @Nullable String unit) {
    Series series = of(metric);
    return series == null || unit == null || unit.equals(series.key.metric().unit())
        ? series
        : null;
  }

  private static String namespace(Metric metric) {
    return metric.of() == Metric.Of.DAX ? DAX_NAMESPACE : NAMESPACE;
  }

  /** The namespace of its metric. */
  public String namespace() {
    return namespace(key.metric());
  }

  /** The dimensions by name, in their order. */
  public Map<String, String> dimensionValues() {
    Map<String, String> dimensions = new LinkedHashMap<>();
    if (!table.isEmpty() && key.metric().of() != Metric.Of.DAX) {
      dimensions.put(TABLE, table);
    }
    if (!key.detail().isEmpty()) {
      switch (key.metric().of()) {
        case VECTOR_INDEX -> dimensions.put(VECTOR_INDEX, key.detail());
        case OPERATION -> dimensions.put(OPERATION, key.detail());
        case REPLICA -> dimensions.put(RECEIVING_REGION, key.detail());
        case STREAM -> {
          dimensions.put(STREAM, key.detail());
          dimensions.put(OPERATION, GET_RECORDS);
        }
        case DAX -> {
          String[] names = key.detail().split("/", 2);
          dimensions.put(CLUSTER, names[0]);
          if (names.length > 1) {
            dimensions.put(NODE, names[1]);
          }
        }
        case RESOURCE, INDEX, TABLE, ACCOUNT -> dimensions.put(INDEX, key.detail());
      }
    }
    return dimensions;
  }

  private List<Map<String, Object>> dimensions() {
    List<Map<String, Object>> dimensions = new ArrayList<>();
    dimensionValues()
        .forEach((name, value) -> {
          Map<String, Object> dimension = new LinkedHashMap<>();
          dimension.put("Name", name);
          dimension.put("Value", value);
          dimensions.add(dimension);
        });
    return dimensions;
  }

  /** The metric as ListMetrics has it. */
  public Map<String, Object> describe() {
    Map<String, Object> metric = new LinkedHashMap<>();
    metric.put("Namespace", namespace());
    metric.put("MetricName", key.metric().awsName());
    metric.put("Dimensions", dimensions());
    return metric;
  }
}
