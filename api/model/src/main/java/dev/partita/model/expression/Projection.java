package dev.partita.model.expression;

import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** The parts of an item to return. Immutable. */
public final class Projection {
  private static final int ENCODED_LOOKUPS_MAX = 64;
  private static final Projection ALL = new Projection(null, null);

  /** Null for the whole item, unless there are columns. */
  private final @Nullable PathTree<Boolean> tree;

  /** The columns of a SELECT; null for projections that keep the item's structure. */
  private final @Nullable List<Column> columns;

  /**
   * A column of a SELECT.
   *
   * @param name the attribute name in the result
   */
  public record Column(String name, Path path) {}

  private Projection(@Nullable PathTree<Boolean> tree, @Nullable List<Column> columns) {
    this.tree = tree;
    this.columns = columns;
  }

  /** The top-level attributes with these names (AttributesToGet). Duplicates are allowed. */
  public static Projection ofAttributes(List<String> attributesToGet) {
    List<Path> paths = new ArrayList<>(attributesToGet.size());
    for (String name : new LinkedHashSet<>(attributesToGet)) {
      paths.add(new Path(name, List.of()));
    }
    return ofPaths(ExpressionKind.PROJECTION, paths);
  }

  /** The whole item. */
  public static Projection all() {
    return ALL;
  }

  /**
   * The values at the paths, each as a separate attribute.
   *
   * @throws ExpressionException with AWS's message if a path is part of another
   */
  public static Projection ofColumns(List<Column> columns) {
    // AWS reports the later path first.
    ofPaths(ExpressionKind.STATEMENT, columns.reversed().stream().map(Column::path).toList());
    return new Projection(null, List.copyOf(columns));
  }

  /** The same values with the structure around them, as transactions return them. */
  public Projection structured() {
    if (columns == null) {
      return this;
    }
    return ofPaths(ExpressionKind.STATEMENT, columns.stream().map(Column::path).toList());
  }

  /** The values at these paths. No path may be part of another. */
  static Projection ofPaths(ExpressionKind kind, List<Path> paths) {
    return new Projection(
        PathTree.of(kind, paths, Collections.nCopies(paths.size(), Boolean.TRUE)), null);
  }

  /** What it keeps with the structure around it; null if it is a SELECT's or keeps everything. */
  @Nullable PathTree<Boolean> tree() {
    return tree;
  }

  /** What a SELECT takes out of an item; null if it is none. */
  @Nullable List<Column> columns() {
    return columns;
  }

  /** Whether the whole item is returned. */
  public boolean isAll() {
    return tree == null && columns == null;
  }

  /** The top-level attributes that are returned, wholly or in part; empty for {@link #all}. */
  public Set<String> topLevelAttributes() {
    if (columns != null) {
      Set<String> names = new LinkedHashSet<>();
      columns.forEach(column -> names.add(column.path().top()));
      return names;
    }
    return tree == null ? Set.of() : Collections.unmodifiableSet(tree.names().keySet());
  }

  /**
   * The projected parts of {@code item}. Missing paths are left out. The selected elements of a
   * list form a shorter list, ordered by index.
   */
  public Item project(Item item) {
    if (columns != null) {
      return select(columns, item);
    }
    return tree == null ? item : project(tree, item);
  }

  private static Item select(List<Column> columns, Item item) {
    try (var _ = DecodeMemory.reserve(item)) {
      Map<String, AttributeValue> kept = LinkedHashMap.newLinkedHashMap(columns.size());
      Item source = forLookups(item, columns.size());
      for (Column column : columns) {
        AttributeValue value = column.path().find(source);
        if (value != null) {
          kept.put(column.name(), value);
        }
      }
      return Item.of(kept).compact();
    }
  }

  /** The parts of {@code item} at the leaves of {@code tree}. */
  static <T> Item project(PathTree<T> tree, Item item) {
    try (var _ = DecodeMemory.reserve(item)) {
      Map<String, AttributeValue> kept = LinkedHashMap.newLinkedHashMap(tree.names().size());
      Item source = forLookups(item, tree.names().size());
      for (Map.Entry<String, PathTree<T>> child : tree.names().entrySet()) {
        AttributeValue value = source.get(child.getKey());
        AttributeValue part = value == null ? null : part(child.getValue(), value);
        if (part != null) {
          kept.put(child.getKey(), part);
        }
      }
      return Item.of(kept).compact();
    }
  }

  /** Each lookup walks an encoded item. Decoding it once costs more only for few lookups. */
  private static Item forLookups(Item item, int lookups) {
    return lookups > ENCODED_LOOKUPS_MAX && item.isEncoded() ? Item.of(item.attributes()) : item;
  }

  private static <T> @Nullable AttributeValue part(PathTree<T> tree, AttributeValue value) {
    if (tree.leaf() != null) {
      return value;
    }
    SortedMap<Integer, PathTree<T>> indices = tree.indices();
    if (indices != null) {
      return value instanceof AttributeValue.ListValue list
          ? elements(indices, list.values())
          : null;
    }
    return value instanceof AttributeValue.MapValue map
        ? entries(tree.names(), map.values())
        : null;
  }

  private static <T> @Nullable AttributeValue elements(
      SortedMap<Integer, PathTree<T>> indices, List<AttributeValue> values) {
    List<AttributeValue> kept = new ArrayList<>();
    for (Map.Entry<Integer, PathTree<T>> child : indices.entrySet()) {
      int index = child.getKey();
      AttributeValue part =
          index < values.size() ? part(child.getValue(), values.get(index)) : null;
      if (part != null) {
        kept.add(part);
      }
    }
    return kept.isEmpty() ? null : new AttributeValue.ListValue(kept);
  }

  private static <T> @Nullable AttributeValue entries(
      Map<String, PathTree<T>> names, Map<String, AttributeValue> values) {
    Map<String, AttributeValue> kept = new LinkedHashMap<>();
    for (Map.Entry<String, PathTree<T>> child : names.entrySet()) {
      AttributeValue value = values.get(child.getKey());
      AttributeValue part = value == null ? null : part(child.getValue(), value);
      if (part != null) {
        kept.put(child.getKey(), part);
      }
    }
    return kept.isEmpty() ? null : new AttributeValue.MapValue(kept);
  }
}
