package dev.partita.inspect.remedy;

import dev.partita.model.Item;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.model.KeyType;
import dev.partita.model.api.ProjectionType;
import dev.partita.model.expression.ExpressionException;
import dev.partita.model.expression.ExpressionWriter;
import dev.partita.model.expression.FilterTerm;
import dev.partita.model.expression.Projection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns one read into queries of a target. */
final class Rewriter {
  private static final int QUERIES_MAX = 100;

  private final Read read;
  private final Target target;
  private final KeySchema tableKey;

  /** The terms that are not in the key condition. */
  private final List<FilterTerm> rest = new ArrayList<>();

  /** The key condition of each query. */
  private List<List<FilterTerm>> keys = List.of(List.of());

  Rewriter(Read read, Target target, KeySchema tableKey) {
    this.read = read;
    this.target = target;
    this.tableKey = tableKey;
    rest.addAll(read.key());
    rest.addAll(read.filter());
  }

  /** Null if the target cannot serve the read, or only as badly as its source. */
  @Nullable Rewrite rewrite() {
    if (!selectByKey() || rest.containsAll(read.filter())) {
      return null;
    }
    List<String> sortKey = target.key().sortKeys().stream().map(KeyAttribute::name).toList();
    boolean keepsOrder = sortKey.equals(read.order());
    if (read.needsOrder() && !keepsOrder) {
      return null;
    }
    List<String> sortBy = keepsOrder && keys.size() == 1 ? List.of() : read.order();
    Projection projection = read.projection();
    if (projection == null) {
      sortBy = List.of();
    }
    List<String> added =
        projection == null || projection.isAll()
            ? List.of()
            : sortBy.stream()
                .filter(name -> !projection.topLevelAttributes().contains(name))
                .toList();
    // The items of a sparse source are those that have its key. Terms such as <>, NOT and OR can
    // match without their attribute, and name none.
    for (KeyAttribute attribute : read.source().key().attributes()) {
      String name = attribute.name();
      if (!tableKey.contains(name)
          && !target.key().contains(name)
          && rest.stream().noneMatch(term -> term.attribute().equals(name))) {
        rest.add(FilterTerm.exists(name));
      }
    }
    if (!isProjected(added)) {
      return null;
    }
    try {
      return new Rewrite(
          read, "Query", keys.stream().map(key -> query(key, added)).toList(), sortBy, added);
    } catch (ExpressionException onlyPartiql) {
      return null;
    }
  }

  private List<FilterTerm> terms(String attribute) {
    return rest.stream()
        .filter(term -> term.condition().topLevelAttributes().contains(attribute))
        .toList();
  }

  /** Moves the terms on key attributes to the key condition, because a filter must have none. */
  private boolean selectByKey() {
    rest.removeIf(
        term -> term.kind() == FilterTerm.Kind.EXISTS && target.key().contains(term.attribute()));
    boolean isPrefix = true;
    for (KeyAttribute attribute : target.key().attributes()) {
      List<FilterTerm> terms = terms(attribute.name());
      boolean isSortKey = attribute.keyType() == KeyType.RANGE;
      if (terms.isEmpty() && isSortKey) {
        isPrefix = false;
        continue;
      }
      if (terms.size() != 1
          || !isPrefix
          || !terms.getFirst().values().stream().allMatch(attribute::takes)) {
        return false;
      }
      FilterTerm term = terms.getFirst();
      rest.remove(term);
      if (term.kind() == FilterTerm.Kind.EQUAL) {
        branch(
            term.values().stream()
                .distinct()
                .map(value -> FilterTerm.equal(attribute.name(), value))
                .toList());
      } else if (term.isRange() && isSortKey) {
        branch(List.of(term));
        isPrefix = false;
      } else {
        return false;
      }
      if (keys.size() > QUERIES_MAX) {
        return false;
      }
    }
    return true;
  }

  private void branch(List<FilterTerm> alternatives) {
    keys =
        keys.stream()
            .flatMap(key ->
                alternatives.stream()
                    .map(term -> Stream.concat(key.stream(), Stream.of(term)).toList()))
            .toList();
  }

  private boolean isProjected(List<String> added) {
    Projection projection = read.projection();
    if (projection != null && projection.isAll()) {
      return target.projection().type() == ProjectionType.ALL;
    }
    Set<String> needed = new HashSet<>(added);
    needed.addAll(projection == null ? Set.of() : projection.topLevelAttributes());
    rest.forEach(term -> needed.addAll(term.condition().topLevelAttributes()));
    return target.projection().covers(needed, target.key(), tableKey);
  }

  private Map<String, Object> query(List<FilterTerm> key, List<String> added) {
    ExpressionWriter writer = new ExpressionWriter();
    Map<String, Object> query = new LinkedHashMap<>();
    query.put("TableName", read.table());
    if (!target.index().isEmpty()) {
      query.put("IndexName", target.index());
    }
    query.put("KeyConditionExpression", writer.condition(key));
    if (!rest.isEmpty()) {
      query.put("FilterExpression", writer.condition(rest));
    }
    Projection projection = read.projection();
    if (projection == null) {
      query.put("Select", "COUNT");
    } else if (!projection.isAll()) {
      query.put("ProjectionExpression", writer.projection(projection, added));
    }
    query.put("ExpressionAttributeNames", writer.names());
    query.put("ExpressionAttributeValues", new TreeMap<>(Wire.tree(Item.of(writer.values()))));
    if (read.isDescending()) {
      query.put("ScanIndexForward", false);
    }
    if (read.limit() != null) {
      query.put("Limit", read.limit());
    }
    if (read.isConsistent() && target.isConsistent()) {
      query.put("ConsistentRead", true);
    }
    return query;
  }
}
