package dev.partita.model.expression;

import dev.partita.base.Bytes;
import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import dev.partita.model.TextSearch;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The kinds of conditions. The parser limits how deeply they are nested. */
final class Conditions {
  private Conditions() {}

  /** True if all parts are true, or if there are none. */
  record AllOf(List<Condition> parts) implements Condition {
    @Override
    public boolean holds(EvaluatedItem item) {
      for (int i = 0; i < parts.size(); i++) {
        if (!parts.get(i).holds(item)) {
          return false;
        }
      }
      return true;
    }
  }

  /** True if any part is true. */
  record AnyOf(List<Condition> parts) implements Condition {
    @Override
    public boolean holds(EvaluatedItem item) {
      for (int i = 0; i < parts.size(); i++) {
        if (parts.get(i).holds(item)) {
          return true;
        }
      }
      return false;
    }
  }

  /** True if the part is false. */
  record Not(Condition part) implements Condition {
    @Override
    public boolean holds(EvaluatedItem item) {
      return !part.holds(item);
    }
  }

  /** Compares two operands. */
  record Compare(Comparator comparator, Operand left, Operand right) implements Condition {
    @Override
    public boolean holds(EvaluatedItem item) {
      AttributeValue one = left.value(item);
      AttributeValue other = right.value(item);
      item.compare(one, other);
      return comparator.holds(one, other);
    }
  }

  /** True if the operand is between the bounds, inclusive. */
  record Between(Operand operand, Operand low, Operand high) implements Condition {
    @Override
    public boolean holds(EvaluatedItem item) {
      AttributeValue value = operand.value(item);
      AttributeValue lowest = low.value(item);
      AttributeValue highest = high.value(item);
      item.compare(value, lowest);
      item.compare(value, highest);
      return Comparator.GREATER_OR_EQUAL.holds(value, lowest)
          && Comparator.LESS_OR_EQUAL.holds(value, highest);
    }
  }

  /** True if the operand equals any candidate. */
  record In(Operand operand, List<Operand> candidates) implements Condition {
    @Override
    public boolean holds(EvaluatedItem item) {
      AttributeValue value = operand.value(item);
      if (value == null) {
        return false;
      }
      for (int i = 0; i < candidates.size(); i++) {
        AttributeValue candidate = candidates.get(i).value(item);
        item.compare(value, candidate);
        if (value.equals(candidate)) {
          return true;
        }
      }
      return false;
    }
  }

  /** Whether there is a value at the path; if not {@code wanted}, whether there is none. */
  record Exists(Path path, boolean wanted) implements Condition {
    @Override
    public boolean holds(EvaluatedItem item) {
      boolean exists = path.rest().isEmpty() ? item.contains(path.top()) : path.find(item) != null;
      return exists == wanted;
    }
  }

  /** Whether the operand's value has this type. */
  record HasType(Operand operand, AttributeType type) implements Condition {
    @Override
    public boolean holds(EvaluatedItem item) {
      AttributeValue value = operand.value(item);
      return value != null && value.type() == type;
    }
  }

  /** Whether a string or binary begins with another. */
  record BeginsWith(Operand operand, Operand prefix) implements Condition {
    @Override
    public boolean holds(EvaluatedItem item) {
      AttributeValue value = operand.value(item);
      AttributeValue beginning = prefix.value(item);
      item.compare(value, beginning);
      if (value instanceof AttributeValue.StringValue text
          && beginning instanceof AttributeValue.StringValue start) {
        return text.value().startsWith(start.value());
      }
      return value instanceof AttributeValue.BinaryValue bytes
          && beginning instanceof AttributeValue.BinaryValue start
          && bytes.value().startsWith(start.value());
    }
  }

  /** Whether a string or binary contains another, or a set or list contains an element. */
  record Contains(Operand operand, Operand part) implements Condition {
    @Override
    public boolean holds(EvaluatedItem item) {
      AttributeValue whole = operand.value(item);
      AttributeValue wanted = part.value(item);
      return whole != null && wanted != null && contains(item, whole, wanted);
    }

    private static boolean contains(
        EvaluatedItem item, AttributeValue whole, AttributeValue wanted) {
      return switch (whole) {
        case AttributeValue.StringValue text -> {
          item.lookThrough(text.value().length());
          yield wanted instanceof AttributeValue.StringValue other
              && TextSearch.contains(text.value(), other.value());
        }
        case AttributeValue.BinaryValue bytes -> {
          item.lookThrough(bytes.value().size());
          yield wanted instanceof AttributeValue.BinaryValue other
              && TextSearch.contains(latin1(bytes.value()), latin1(other.value()));
        }
        case AttributeValue.ListValue list -> item.hasElement(list, wanted);
        case AttributeValue.StringSetValue set ->
            wanted instanceof AttributeValue.StringValue other
                && set.values().contains(other.value());
        case AttributeValue.NumberSetValue set ->
            wanted instanceof AttributeValue.NumberValue other
                && set.values().contains(other.value());
        case AttributeValue.BinarySetValue set ->
            wanted instanceof AttributeValue.BinaryValue other
                && set.values().contains(other.value());
        case AttributeValue.NumberValue _ -> false;
        case AttributeValue.BooleanValue _ -> false;
        case AttributeValue.NullValue _ -> false;
        case AttributeValue.MapValue _ -> false;
      };
    }

    /** Converts each byte to one character. */
    private static String latin1(Bytes bytes) {
      return new String(bytes.array(), StandardCharsets.ISO_8859_1);
    }
  }

  /** A QueryFilter or ScanFilter, for which AWS words some errors differently. */
  record LegacyFilter(Condition condition) implements Condition {
    @Override
    public boolean holds(EvaluatedItem item) {
      return condition.holds(item);
    }
  }

  /** Calls {@code use} for every path in {@code condition}. */
  static void forEachPath(Condition condition, Consumer<Path> use) {
    switch (condition) {
      case AllOf(List<Condition> parts) -> parts.forEach(part -> forEachPath(part, use));
      case AnyOf(List<Condition> parts) -> parts.forEach(part -> forEachPath(part, use));
      case Not(Condition part) -> forEachPath(part, use);
      case LegacyFilter(Condition inner) -> forEachPath(inner, use);
      case Compare compare -> {
        forEachPath(compare.left(), use);
        forEachPath(compare.right(), use);
      }
      case Between between -> {
        forEachPath(between.operand(), use);
        forEachPath(between.low(), use);
        forEachPath(between.high(), use);
      }
      case In in -> {
        forEachPath(in.operand(), use);
        in.candidates().forEach(candidate -> forEachPath(candidate, use));
      }
      case Exists exists -> use.accept(exists.path());
      case HasType hasType -> forEachPath(hasType.operand(), use);
      case BeginsWith beginsWith -> {
        forEachPath(beginsWith.operand(), use);
        forEachPath(beginsWith.prefix(), use);
      }
      case Contains contains -> {
        forEachPath(contains.operand(), use);
        forEachPath(contains.part(), use);
      }
    }
  }

  private static void forEachPath(@Nullable Operand operand, Consumer<Path> use) {
    Operand rest = operand;
    while (rest instanceof Operand.Size(Operand inner)) {
      rest = inner;
    }
    switch (rest) {
      case null -> {}
      case Operand.OfPath(Path path) -> use.accept(path);
      case Operand.Truth(Condition condition) -> forEachPath(condition, use);
      case Operand.Literal _ -> {}
      case Operand.Size _ -> {}
    }
  }
}
