package dev.partita.model.expression;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SortedMap;

/** Finds the attributes that an update names, for authorization. */
public final class UpdateAttributes {
  private UpdateAttributes() {}

  /** The top-level attributes that it changes, and those from which it computes new values. */
  public static Set<String> of(Update update) {
    Set<String> names = new LinkedHashSet<>(update.topLevelAttributes());
    collect(update.tree(), names);
    return names;
  }

  private static void collect(PathTree<UpdateAction> node, Set<String> names) {
    if (node.leaf() instanceof UpdateAction.Put put) {
      collect(put.value(), names);
    }
    node.names().values().forEach(child -> collect(child, names));
    SortedMap<Integer, PathTree<UpdateAction>> indices = node.indices();
    if (indices != null) {
      indices.values().forEach(child -> collect(child, names));
    }
  }

  private static void collect(UpdateValue value, Set<String> names) {
    switch (value) {
      case UpdateValue.Literal _ -> {}
      case UpdateValue.OfPath(Path path) -> names.add(path.top());
      case UpdateValue.IfNotExists(Path path, UpdateValue otherwise) -> {
        names.add(path.top());
        collect(otherwise, names);
      }
      case UpdateValue.ListAppend(UpdateValue first, UpdateValue second) -> {
        collect(first, names);
        collect(second, names);
      }
      case UpdateValue.Sum sum -> {
        collect(sum.left(), names);
        collect(sum.right(), names);
      }
    }
  }
}
