package dev.partita.dax.codec;

import dev.partita.dax.cbor.Cbor;
import dev.partita.dax.cbor.CborException;
import dev.partita.dax.cbor.CborReader;
import dev.partita.dax.cbor.CborWriter;
import dev.partita.model.expression.PathElement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The paths of a ProjectionExpression. A reply has the value at each path under the path's ordinal,
 * and the client builds the item from them.
 */
public record Projection(List<List<PathElement>> paths) {
  private static final int TAG_INDEX = 3324;

  /** More steps than fit into the 4 KB of an expression. */
  private static final int STEPS_MAX = 4096;

  /** Reads an encoded projection; null for null. */
  public static @Nullable Projection read(@Nullable CborReader in) {
    if (in == null) {
      return null;
    }
    Expressions.readVersion(in);
    List<List<PathElement>> paths = new ArrayList<>();
    int steps = 0;
    for (CborReader path : Arguments.elements(in)) {
      int length = path.container(Cbor.ARRAY);
      if (path.integer() != Expressions.PATH) {
        throw new CborException("a projection contains something other than paths");
      }
      paths.add(readSteps(path, length - 1));
      steps += length - 1;
      if (steps > STEPS_MAX) {
        throw Expressions.tooLarge();
      }
    }
    return new Projection(paths);
  }

  static List<PathElement> readSteps(CborReader in, int count) {
    Arguments.checkCount(count);
    List<PathElement> steps = new ArrayList<>();
    steps.add(new PathElement.Name(in.text()));
    for (int i = 1; i < count; i++) {
      if (in.peekType() == Cbor.TEXT) {
        steps.add(new PathElement.Name(in.text()));
      } else if (in.head(Cbor.TAG) == TAG_INDEX && in.peekType() == Cbor.UNSIGNED) {
        steps.add(new PathElement.Index(in.smallInteger()));
      } else {
        throw new CborException("a step of a path is neither a name nor an index");
      }
    }
    if (steps.size() != count) {
      throw new CborException("a path is malformed");
    }
    return steps;
  }

  /**
   * Whether DynamoDB accepts these paths: none is empty, too deep, or overlaps or conflicts with
   * another. If not, the request must go to the backend, which words the error.
   */
  public boolean isValid() {
    Node root = new Node();
    return !paths.isEmpty() && paths.stream().allMatch(root::insert);
  }

  private static final class Node {
    private static final int DEPTH_MAX = 32;

    private final Map<PathElement, Node> children = new LinkedHashMap<>();
    private boolean isLeaf;

    boolean insert(List<PathElement> path) {
      Node node = this;
      for (PathElement step : path) {
        boolean conflicts =
            !node.children.isEmpty()
                && node.children.keySet().iterator().next().getClass() != step.getClass();
        if (node.isLeaf || conflicts || step.toString().isEmpty()) {
          return false;
        }
        node = node.children.computeIfAbsent(step, _ -> new Node());
      }
      boolean isFree = !node.isLeaf && node.children.isEmpty();
      node.isLeaf = true;
      return isFree && path.size() <= DEPTH_MAX;
    }
  }

  /**
   * The paths to request from the backend. They end before the first list index, because DynamoDB
   * renumbers the elements that it selects.
   */
  Collection<List<PathElement>> backendPaths() {
    if (!isValid()) {
      return paths;
    }
    Set<List<PathElement>> shortened = new LinkedHashSet<>();
    for (List<PathElement> path : paths) {
      shortened.add(path.stream().takeWhile(PathElement.Name.class::isInstance).toList());
    }
    return shortened;
  }

  /** Writes the map from ordinals to values. Paths that the item lacks are left out. */
  public void write(CborWriter out, CborItem item) {
    out.openMap();
    for (int ordinal = 0; ordinal < paths.size(); ordinal++) {
      CborReader value = find(paths.get(ordinal), item);
      if (value != null) {
        out.integer(ordinal).raw(value.raw());
      }
    }
    out.end();
  }

  /** Whether the item has none of the paths. */
  public boolean selectsNothing(CborItem item) {
    return paths.stream().allMatch(path -> find(path, item) == null);
  }

  private static @Nullable CborReader find(List<PathElement> path, CborItem item) {
    byte[] attribute = item.values().get(path.getFirst().toString());
    if (attribute == null) {
      return null;
    }
    CborReader in = new CborReader(attribute);
    return path.stream().skip(1).allMatch(step -> descend(in, step)) ? in : null;
  }

  /** Moves from a map or list to one of its values. Returns false if there is none. */
  private static boolean descend(CborReader in, PathElement step) {
    int type = step instanceof PathElement.Name ? Cbor.MAP : Cbor.ARRAY;
    if (in.peekType() != type) {
      return false;
    }
    int length = in.container(type);
    for (int i = 0; i < length; i++) {
      boolean found =
          switch (step) {
            case PathElement.Name(String name) -> in.text().equals(name);
            case PathElement.Index(int index) -> i == index;
          };
      if (found) {
        return true;
      }
      in.skip();
    }
    return false;
  }
}
