package dev.partita.model.expression;

import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Encodes bound conditions, updates and projections, so that another node can use them. The format
 * is a version and the tree in prefix order: the tag of each node, followed by its parts. Counts,
 * lengths and indices are unsigned LEB128. A value is encoded as the body of an item that has it as
 * its only attribute, as in {@code docs/internals/formats.md}. {@link ExpressionDecoder} reads this
 * format.
 */
public final class ExpressionEncoder {
  static final int VERSION = 1;

  static final int ALL_OF = 1;
  static final int ANY_OF = 2;
  static final int NOT = 3;
  static final int COMPARE = 4;
  static final int BETWEEN = 5;
  static final int IN = 6;
  static final int EXISTS = 7;
  static final int EXISTS_NOT = 8;
  static final int HAS_TYPE = 9;
  static final int BEGINS_WITH = 10;
  static final int CONTAINS = 11;
  static final int LEGACY_FILTER = 12;

  static final int PATH = 20;
  static final int LITERAL = 21;
  static final int TRUTH = 22;
  static final int SIZE = 23;
  static final int IF_NOT_EXISTS = 24;
  static final int LIST_APPEND = 25;
  static final int PLUS = 26;
  static final int MINUS = 27;

  static final int PUT = 30;
  static final int REMOVE = 31;
  static final int ADD = 32;
  static final int DELETE = 33;
  static final int LEGACY_ADD = 34;
  static final int LEGACY_DELETE = 35;

  static final int NAME = 40;
  static final int INDEX = 41;

  static final int ALL = 50;
  static final int PARTS = 51;
  static final int COLUMNS = 52;

  /** The attribute name under which a value is encoded. */
  static final String VALUE = "";

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  private ExpressionEncoder() {
    out.write(VERSION);
  }

  /** Encodes a condition. */
  public static byte[] encode(Condition condition) {
    ExpressionEncoder encoder = new ExpressionEncoder();
    encoder.condition(condition);
    return encoder.out.toByteArray();
  }

  /** Encodes an update: its paths and the action for each. */
  public static byte[] encode(Update update) {
    ExpressionEncoder encoder = new ExpressionEncoder();
    List<Path> paths = new ArrayList<>();
    List<UpdateAction> actions = new ArrayList<>();
    collect(update.tree(), new ArrayList<>(), paths, actions);
    encoder.number(paths.size());
    for (int index = 0; index < paths.size(); index++) {
      encoder.path(paths.get(index));
      encoder.action(actions.get(index));
    }
    return encoder.out.toByteArray();
  }

  /** A projection as bytes: the paths that it keeps. */
  public static byte[] encode(Projection projection) {
    ExpressionEncoder encoder = new ExpressionEncoder();
    PathTree<Boolean> tree = projection.tree();
    List<Projection.Column> columns = projection.columns();
    if (columns != null) {
      encoder.out.write(COLUMNS);
      encoder.number(columns.size());
      for (Projection.Column column : columns) {
        encoder.text(column.name());
        encoder.path(column.path());
      }
    } else if (tree != null) {
      List<Path> paths = new ArrayList<>();
      collect(tree, new ArrayList<>(), paths, new ArrayList<>());
      encoder.out.write(PARTS);
      encoder.number(paths.size());
      paths.forEach(encoder::path);
    } else {
      encoder.out.write(ALL);
    }
    return encoder.out.toByteArray();
  }

  private static <T> void collect(
      PathTree<T> tree, List<PathElement> above, List<Path> paths, List<T> leaves) {
    T leaf = tree.leaf();
    if (leaf != null) {
      paths.add(Path.of(above));
      leaves.add(leaf);
    }
    for (Map.Entry<String, PathTree<T>> child : tree.names().entrySet()) {
      collect(child.getValue(), with(above, new PathElement.Name(child.getKey())), paths, leaves);
    }
    SortedMap<Integer, PathTree<T>> indices = tree.indices();
    if (indices != null) {
      indices.forEach((index, child) ->
          collect(child, with(above, new PathElement.Index(index)), paths, leaves));
    }
  }

  private static List<PathElement> with(List<PathElement> above, PathElement element) {
    List<PathElement> path = new ArrayList<>(above);
    path.add(element);
    return path;
  }

  private void condition(Condition condition) {
    switch (condition) {
      case Conditions.AllOf(List<Condition> parts) -> conditions(ALL_OF, parts);
      case Conditions.AnyOf(List<Condition> parts) -> conditions(ANY_OF, parts);
      case Conditions.Not(Condition part) -> {
        out.write(NOT);
        condition(part);
      }
      case Conditions.Compare(Comparator comparator, Operand left, Operand right) -> {
        out.write(COMPARE);
        text(comparator.symbol());
        operand(left);
        operand(right);
      }
      case Conditions.Between(Operand operand, Operand low, Operand high) -> {
        out.write(BETWEEN);
        operand(operand);
        operand(low);
        operand(high);
      }
      case Conditions.In(Operand operand, List<Operand> candidates) -> {
        out.write(IN);
        operand(operand);
        number(candidates.size());
        candidates.forEach(this::operand);
      }
      case Conditions.Exists(Path path, boolean wanted) -> {
        out.write(wanted ? EXISTS : EXISTS_NOT);
        path(path);
      }
      case Conditions.HasType(Operand operand, var type) -> {
        out.write(HAS_TYPE);
        operand(operand);
        text(type.name());
      }
      case Conditions.BeginsWith(Operand operand, Operand prefix) -> {
        out.write(BEGINS_WITH);
        operand(operand);
        operand(prefix);
      }
      case Conditions.Contains(Operand operand, Operand part) -> {
        out.write(CONTAINS);
        operand(operand);
        operand(part);
      }
      case Conditions.LegacyFilter(Condition inner) -> {
        out.write(LEGACY_FILTER);
        condition(inner);
      }
    }
  }

  private void conditions(int tag, List<Condition> parts) {
    out.write(tag);
    number(parts.size());
    parts.forEach(this::condition);
  }

  private void operand(Operand operand) {
    switch (operand) {
      case Operand.OfPath(Path path) -> {
        out.write(PATH);
        path(path);
      }
      case Operand.Literal(AttributeValue literal) -> {
        out.write(LITERAL);
        value(literal);
      }
      case Operand.Truth(Condition condition) -> {
        out.write(TRUTH);
        condition(condition);
      }
      case Operand.Size(Operand inner) -> {
        out.write(SIZE);
        operand(inner);
      }
    }
  }

  private void action(UpdateAction action) {
    switch (action) {
      case UpdateAction.Put(UpdateValue value, int _) -> {
        out.write(PUT);
        updateValue(value);
      }
      case UpdateAction.Remove _ -> out.write(REMOVE);
      case UpdateAction.Add(AttributeValue operand, boolean legacy) -> {
        out.write(legacy ? LEGACY_ADD : ADD);
        value(operand);
      }
      case UpdateAction.Delete(AttributeValue operand, boolean legacy) -> {
        out.write(legacy ? LEGACY_DELETE : DELETE);
        value(operand);
      }
    }
  }

  private void updateValue(UpdateValue value) {
    switch (value) {
      case UpdateValue.OfPath(Path path) -> {
        out.write(PATH);
        path(path);
      }
      case UpdateValue.Literal(AttributeValue literal) -> {
        out.write(LITERAL);
        value(literal);
      }
      case UpdateValue.IfNotExists(Path path, UpdateValue otherwise) -> {
        out.write(IF_NOT_EXISTS);
        path(path);
        updateValue(otherwise);
      }
      case UpdateValue.ListAppend(UpdateValue first, UpdateValue second) -> {
        out.write(LIST_APPEND);
        updateValue(first);
        updateValue(second);
      }
      case UpdateValue.Sum(UpdateValue left, UpdateValue right, boolean negative) -> {
        out.write(negative ? MINUS : PLUS);
        updateValue(left);
        updateValue(right);
      }
    }
  }

  private void path(Path path) {
    text(path.top());
    number(path.rest().size());
    for (PathElement element : path.rest()) {
      switch (element) {
        case PathElement.Name(String name) -> {
          out.write(NAME);
          text(name);
        }
        case PathElement.Index(int index) -> {
          out.write(INDEX);
          number(index);
        }
      }
    }
  }

  private void value(AttributeValue value) {
    bytes(Item.of(Map.of(VALUE, value)).encoded());
  }

  private void text(String text) {
    bytes(text.getBytes(StandardCharsets.UTF_8));
  }

  private void bytes(byte[] bytes) {
    number(bytes.length);
    out.writeBytes(bytes);
  }

  private void number(int number) {
    int rest = number;
    while (rest > 0x7F) {
      out.write(rest | 0x80);
      rest >>>= 7;
    }
    out.write(rest);
  }
}
