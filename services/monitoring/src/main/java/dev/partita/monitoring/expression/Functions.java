package dev.partita.monitoring.expression;

import dev.partita.monitoring.expression.Value.Line;
import dev.partita.monitoring.expression.Value.Many;
import dev.partita.monitoring.expression.Value.Scalar;
import dev.partita.monitoring.expression.Value.Text;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.function.LongConsumer;
import java.util.function.LongToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The functions of expressions that need nothing but their arguments.
 *
 * <p>Source: AWS, "Using math expressions with CloudWatch metrics".
 */
final class Functions {
  private final Grid grid;

  /** Is told of generated points before they are allocated, and throws if they are too many. */
  private final LongConsumer reserve;

  /** Functions that give values to the periods of {@code grid}. */
  Functions(Grid grid, LongConsumer reserve) {
    this.grid = grid;
    this.reserve = reserve;
  }

  private NavigableMap<Long, Double> generate(LongToDoubleFunction value) {
    reserve.accept(grid.size());
    return grid.fill(value);
  }

  static ExpressionException unsupported(String function, List<Value> arguments) {
    return new ExpressionException(
        "Unsupported operand type(s) for %s: '%s'"
            .formatted(
                function,
                arguments.stream().map(Value::type).collect(Collectors.joining(", ", "[", "]"))));
  }

  /** The value of an operation, for each period or element if there are several. */
  static Value operate(Operator operator, Value left, Value right) {
    if (left instanceof Many many && !(right instanceof Many)) {
      return new Many(many.elements().stream().map(e -> operate(operator, e, right)).toList());
    } else if (right instanceof Many many && !(left instanceof Many)) {
      return new Many(many.elements().stream().map(e -> operate(operator, left, e)).toList());
    } else if (left instanceof Scalar a && right instanceof Scalar b) {
      return new Scalar(operator.of(a.number(), b.number()));
    } else if (left instanceof Line a && right instanceof Scalar b) {
      return each(a, value -> operator.of(value, b.number()));
    } else if (left instanceof Scalar a && right instanceof Line b) {
      return each(b, value -> operator.of(a.number(), value));
    } else if (left instanceof Line a && right instanceof Line b) {
      NavigableMap<Long, Double> points = new TreeMap<>();
      a.points()
          .forEach(
              (at, value) -> put(points, at, operator.of(value, b.points().getOrDefault(at, 0.0))));
      b.points()
          .forEach((at, value) -> {
            if (!a.points().containsKey(at)) {
              put(points, at, operator.of(0, value));
            }
          });
      return new Line(null, points);
    }
    throw unsupported(operator.text(), List.of(left, right));
  }

  private static Line each(Line line, DoubleUnaryOperator change) {
    NavigableMap<Long, Double> points = new TreeMap<>();
    line.points().forEach((at, value) -> put(points, at, change.applyAsDouble(value)));
    return new Line(line.metric(), points);
  }

  /** A division by 0 leaves a period without a value. */
  private static void put(NavigableMap<Long, Double> points, long at, double value) {
    if (Double.isFinite(value)) {
      points.put(at, value);
    }
  }

  /** Calls a function; null if there is none with this name. */
  @Nullable Value call(String name, List<Value> arguments) {
    return switch (name) {
      case "ABS" -> eachValue(name, arguments, Math::abs);
      case "CEIL" -> eachValue(name, arguments, Math::ceil);
      case "FLOOR" -> eachValue(name, arguments, Math::floor);
      case "LOG" -> eachValue(name, arguments, Math::log);
      case "LOG10" -> eachValue(name, arguments, Math::log10);
      case "DIFF" -> eachStep(name, arguments, (before, now) -> now.getValue() - before.getValue());
      case "DIFF_TIME" ->
          eachStep(name, arguments, (before, now) -> now.getKey() - before.getKey());
      case "RATE" ->
          eachStep(
              name,
              arguments,
              (before, now) ->
                  (now.getValue() - before.getValue()) / (now.getKey() - before.getKey()));
      case "RUNNING_SUM" -> eachLine(name, arguments, Functions::runningSum);
      case "SUM", "AVG", "MIN", "MAX", "STDDEV", "DATAPOINT_COUNT" ->
          fold(Folding.valueOf(name), arguments);
      case "MINUTE" -> times(name, arguments, ZonedDateTime::getMinute);
      case "HOUR" -> times(name, arguments, ZonedDateTime::getHour);
      case "DAY" -> times(name, arguments, time -> time.getDayOfWeek().getValue());
      case "DATE" -> times(name, arguments, ZonedDateTime::getDayOfMonth);
      case "MONTH" -> times(name, arguments, ZonedDateTime::getMonthValue);
      case "YEAR" -> times(name, arguments, ZonedDateTime::getYear);
      case "EPOCH" -> times(name, arguments, ZonedDateTime::toEpochSecond);
      case "TIME_SERIES" -> {
        double number = number(name, arguments, 0);
        yield new Line(null, generate(_ -> number));
      }
      case "PERIOD" -> {
        if (arguments.size() == 1
            && arguments.getFirst() instanceof Line line
            && line.metric() != null) {
          yield new Scalar(line.metric().period());
        }
        throw unsupported(name, arguments);
      }
      case "FILL" -> fill(arguments);
      case "IF" -> choose(arguments);
      case "FIRST" -> lines(name, arguments).getFirst();
      case "LAST" -> lines(name, arguments).getLast();
      case "METRIC_COUNT" -> new Scalar(elements(name, arguments).size());
      case "REMOVE_EMPTY" ->
          new Many(
              elements(name, arguments).stream()
                  .filter(element -> !(element instanceof Line line && line.points().isEmpty()))
                  .toList());
      case "SLICE" -> {
        List<Value> all = elements(name, arguments);
        int first = Math.clamp((long) number(name, arguments, 1), 0, all.size());
        long last = arguments.size() > 2 ? (long) number(name, arguments, 2) : all.size();
        yield new Many(all.subList(first, Math.clamp(last, first, all.size())));
      }
      case "SORT" -> sort(arguments);
      default -> null;
    };
  }

  private static double number(String function, List<Value> arguments, int place) {
    if (place < arguments.size() && arguments.get(place) instanceof Scalar scalar) {
      return scalar.number();
    }
    throw unsupported(function, arguments);
  }

  private static List<Value> elements(String function, List<Value> arguments) {
    if (!arguments.isEmpty() && arguments.getFirst() instanceof Many many) {
      return many.elements();
    }
    throw unsupported(function, arguments);
  }

  private static List<Value> lines(String function, List<Value> arguments) {
    List<Value> elements = elements(function, arguments);
    return elements.isEmpty() ? List.of(new Line(null, new TreeMap<>())) : elements;
  }

  private static Value eachLine(
      String function, List<Value> arguments, UnaryOperator<Line> change) {
    if (arguments.size() == 1 && arguments.getFirst() instanceof Line line) {
      return change.apply(line);
    }
    List<Value> changed = new ArrayList<>();
    for (Value element : elements(function, arguments)) {
      if (!(element instanceof Line line)) {
        throw unsupported(function, arguments);
      }
      changed.add(change.apply(line));
    }
    return new Many(changed);
  }

  private static Value eachValue(
      String function, List<Value> arguments, DoubleUnaryOperator change) {
    return arguments.size() == 1 && arguments.getFirst() instanceof Scalar scalar
        ? new Scalar(change.applyAsDouble(scalar.number()))
        : eachLine(function, arguments, line -> each(line, change));
  }

  /** Of a value and the one before it. */
  private interface Step {
    double between(Map.Entry<Long, Double> before, Map.Entry<Long, Double> now);
  }

  private static Value eachStep(String function, List<Value> arguments, Step step) {
    return eachLine(
        function,
        arguments,
        line -> {
          NavigableMap<Long, Double> points = new TreeMap<>();
          Map.Entry<Long, Double> before = null;
          for (Map.Entry<Long, Double> now : line.points().entrySet()) {
            if (before != null) {
              put(points, now.getKey(), step.between(before, now));
            }
            before = now;
          }
          return new Line(line.metric(), points);
        });
  }

  private static Line runningSum(Line line) {
    NavigableMap<Long, Double> points = new TreeMap<>();
    double sum = 0;
    for (Map.Entry<Long, Double> point : line.points().entrySet()) {
      sum += point.getValue();
      points.put(point.getKey(), sum);
    }
    return new Line(line.metric(), points);
  }

  private static Value fold(Folding folding, List<Value> arguments) {
    if (arguments.size() == 1 && arguments.getFirst() instanceof Line line) {
      return new Scalar(folding.of(line.points().values(), line.points().size()));
    }
    Map<Long, List<Double>> values = new TreeMap<>();
    List<Value> elements = elements(folding.name(), arguments);
    for (Value element : elements) {
      if (!(element instanceof Line line)) {
        throw unsupported(folding.name(), arguments);
      }
      line.points()
          .forEach((at, value) -> values.computeIfAbsent(at, _ -> new ArrayList<>()).add(value));
    }
    NavigableMap<Long, Double> points = new TreeMap<>();
    values.forEach((at, present) -> put(points, at, folding.of(present, elements.size())));
    return new Line(null, points);
  }

  private Value times(
      String function, List<Value> arguments, ToDoubleFunction<ZonedDateTime> part) {
    return eachLine(
        function,
        arguments,
        line ->
            new Line(
                line.metric(),
                generate(
                    at -> part.applyAsDouble(Instant.ofEpochSecond(at).atZone(ZoneOffset.UTC)))));
  }

  private Value fill(List<Value> arguments) {
    if (arguments.size() != 2) {
      throw unsupported("FILL", arguments);
    }
    Value filler = arguments.get(1);
    return eachLine(
        "FILL",
        arguments.subList(0, 1),
        line -> {
          reserve.accept(grid.size());
          NavigableMap<Long, Double> points = new TreeMap<>(line.points());
          for (long at = grid.from(); at < grid.to(); at += grid.period()) {
            Double value = line.points().containsKey(at) ? null : filling(line, at, filler);
            if (value != null) {
              points.put(at, value);
            }
          }
          return new Line(line.metric(), points);
        });
  }

  private static @Nullable Double filling(Line line, long at, Value filler) {
    Map.Entry<Long, Double> before = line.points().lowerEntry(at);
    Map.Entry<Long, Double> after = line.points().higherEntry(at);
    return switch (filler) {
      case Scalar scalar -> scalar.number();
      case Line other -> other.points().get(at);
      case Text(String how) when how.equals("REPEAT") -> before == null ? null : before.getValue();
      case Text(String how) when how.equals("LINEAR") ->
          before == null || after == null
              ? null
              : before.getValue()
                  + (after.getValue() - before.getValue())
                      * (at - before.getKey())
                      / (after.getKey() - before.getKey());
      default -> throw unsupported("FILL", List.of(line, filler));
    };
  }

  private static Value choose(List<Value> arguments) {
    if (arguments.size() < 2
        || arguments.size() > 3
        || arguments.stream().anyMatch(a -> !(a instanceof Scalar || a instanceof Line))) {
      throw unsupported("IF", arguments);
    }
    Value yes = arguments.get(1);
    Value no = arguments.size() > 2 ? arguments.get(2) : new Line(null, new TreeMap<>());
    if (!(arguments.getFirst() instanceof Line condition)) {
      return ((Scalar) arguments.getFirst()).number() != 0 ? yes : no;
    }
    NavigableMap<Long, Double> points = new TreeMap<>();
    condition
        .points()
        .forEach((at, holds) -> {
          Double value = at(holds != 0 ? yes : no, at);
          if (value != null || holds != 0) {
            points.put(at, value == null ? 0 : value);
          }
        });
    return new Line(null, points);
  }

  private static @Nullable Double at(Value value, long second) {
    return value instanceof Scalar scalar
        ? (Double) scalar.number()
        : ((Line) value).points().get(second);
  }

  private static Value sort(List<Value> arguments) {
    if (arguments.size() < 3
        || !(arguments.get(1) instanceof Text(String by))
        || !List.of("AVG", "MIN", "MAX", "SUM").contains(by)
        || !(arguments.get(2) instanceof Text(String order))
        || !List.of("ASC", "DESC").contains(order)) {
      throw unsupported("SORT", arguments);
    }
    Comparator<Value> comparator =
        Comparator.comparingDouble(value ->
            value instanceof Line line && !line.points().isEmpty()
                ? Folding.valueOf(by).of(line.points().values(), line.points().size())
                : Double.NEGATIVE_INFINITY);
    long limit = arguments.size() > 3 ? (long) number("SORT", arguments, 3) : Long.MAX_VALUE;
    return new Many(
        elements("SORT", arguments).stream()
            .sorted(order.equals("ASC") ? comparator : comparator.reversed())
            .limit(Math.max(0, limit))
            .toList());
  }
}
