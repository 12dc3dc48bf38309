package dev.partita.monitoring.scaling;

import dev.partita.base.arn.ResourcePath;
import dev.partita.engine.capacity.Throttle.Access;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.Throughput;
import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import dev.partita.monitoring.wire.ServiceException.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Read or write units of a table or global index.
 *
 * @param id such as {@code table/Orders} or {@code table/Orders/index/byCustomer}
 * @param dimension such as {@code dynamodb:table:ReadCapacityUnits}
 */
record ScalableResource(String id, String dimension) {
  static final String NAMESPACE = "dynamodb";
  private static final Pattern DIMENSION =
      Pattern.compile("dynamodb:(table|index):(Read|Write)CapacityUnits");

  /** The resource that a request names. */
  static ScalableResource of(Parameters asked) {
    ScalableResource resource =
        new ScalableResource(asked.text("ResourceId"), asked.text("ScalableDimension"));
    ResourcePath path = ResourcePath.parse(resource.id);
    Matcher dimension = DIMENSION.matcher(resource.dimension);
    if (!asked.text("ServiceNamespace").equals(NAMESPACE)
        || path == null
        || !(path.isTable() || (path.is(ResourcePath.INDEX) && ResourcePath.isName(path.id())))
        || !dimension.matches()
        || path.isTable() != dimension.group(1).equals("table")) {
      throw new ServiceException(
          Kind.VALIDATION, "Unsupported service namespace, resource type or scalable dimension");
    }
    return resource;
  }

  /** The read or write units of a table, or of its global index. */
  static ScalableResource of(String table, @Nullable String index, Access access) {
    String units = (access == Access.READ ? "Read" : "Write") + "CapacityUnits";
    return index == null
        ? new ScalableResource("table/" + table, "dynamodb:table:" + units)
        : new ScalableResource("table/" + table + "/index/" + index, "dynamodb:index:" + units);
  }

  /** All resources of a table and its global indexes. */
  static List<ScalableResource> allOf(TableDescriptor table) {
    List<ScalableResource> all = new ArrayList<>();
    for (Throughput each : Throughput.allOf(table)) {
      String index = each.index() == null ? null : each.index().name();
      all.add(of(table.name(), index, Access.READ));
      all.add(of(table.name(), index, Access.WRITE));
    }
    return all;
  }

  private ResourcePath path() {
    return Objects.requireNonNull(ResourcePath.parse(id), id);
  }

  String table() {
    return Objects.requireNonNull(path().table(), id);
  }

  /** The global index; null for the table itself. */
  @Nullable String index() {
    ResourcePath path = path();
    return path.isTable() ? null : path.id();
  }

  Access access() {
    return dimension.contains("Read") ? Access.READ : Access.WRITE;
  }

  /** The predefined metric that its policy tracks. */
  String metricType() {
    return "DynamoDB" + (access() == Access.READ ? "Read" : "Write") + "CapacityUtilization";
  }

  /** Names its documents. */
  String key() {
    return id + "|" + dimension;
  }

  /** The members by which answers name it. */
  Map<String, Object> members() {
    Map<String, Object> members = new LinkedHashMap<>();
    members.put("ServiceNamespace", NAMESPACE);
    members.put("ResourceId", id);
    members.put("ScalableDimension", dimension);
    return members;
  }

  /** As error texts name it. */
  String text() {
    return "service namespace: %s, resource ID: %s, scalable dimension: %s"
        .formatted(NAMESPACE, id, dimension);
  }
}
