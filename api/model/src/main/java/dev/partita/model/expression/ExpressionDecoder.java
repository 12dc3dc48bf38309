package dev.partita.model.expression;

import dev.partita.base.InvariantBrokenException;
import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the format of {@link ExpressionEncoder}. Every length is checked before it is used, so
 * invalid bytes cause an IllegalArgumentException, never a large allocation or an endless loop.
 */
public final class ExpressionDecoder {
  /** More than the parsers of expressions allow. */
  private static final int DEPTH_MAX = 1_000;

  private final byte[] source;
  private int position;
  private int depth;

  private ExpressionDecoder(byte[] source) {
    this.source = source;
    int version = tag();
    if (version != ExpressionEncoder.VERSION) {
      throw new IllegalArgumentException("an expression of unknown version " + version);
    }
  }

  /**
   * Decodes a condition.
   *
   * @throws IllegalArgumentException if the bytes are invalid
   */
  public static Condition condition(byte[] source) {
    ExpressionDecoder decoder = new ExpressionDecoder(source);
    Condition condition = decoder.condition();
    decoder.end();
    return condition;
  }

  /**
   * Decodes an update.
   *
   * @throws IllegalArgumentException if the bytes are invalid
   */
  public static Update update(byte[] source) {
    ExpressionDecoder decoder = new ExpressionDecoder(source);
    int count = decoder.count();
    List<Path> paths = new ArrayList<>(count);
    List<UpdateAction> actions = new ArrayList<>(count);
    for (int index = 0; index < count; index++) {
      Path path = decoder.path();
      paths.add(path);
      actions.add(decoder.action(path));
    }
    decoder.end();
    try {
      return Update.of(PathTree.of(ExpressionKind.UPDATE, paths, actions), actions, false);
    } catch (ExpressionException overlap) {
      throw new IllegalArgumentException("an update with paths that overlap", overlap);
    }
  }

  /**
   * A projection.
   *
   * @throws IllegalArgumentException if the bytes are none
   */
  public static Projection projection(byte[] source) {
    ExpressionDecoder decoder = new ExpressionDecoder(source);
    Projection projection = decoder.projection();
    decoder.end();
    return projection;
  }

  private Projection projection() {
    int tag = tag();
    try {
      return switch (tag) {
        case ExpressionEncoder.ALL -> Projection.all();
        case ExpressionEncoder.PARTS ->
            Projection.ofPaths(ExpressionKind.PROJECTION, several(this::path));
        case ExpressionEncoder.COLUMNS ->
            Projection.ofColumns(several(() -> new Projection.Column(text(), path())));
        default -> throw unknown(tag);
      };
    } catch (ExpressionException overlap) {
      throw new IllegalArgumentException("a projection with paths that overlap", overlap);
    }
  }

  private <T> List<T> several(Supplier<T> part) {
    int count = count();
    List<T> parts = new ArrayList<>(); // Room for a wrong count, at each depth, would be much.
    for (int index = 0; index < count; index++) {
      parts.add(part.get());
    }
    return List.copyOf(parts);
  }

  private Condition condition() {
    int tag = enter();
    Condition condition =
        switch (tag) {
          case ExpressionEncoder.ALL_OF -> new Conditions.AllOf(several(this::condition));
          case ExpressionEncoder.ANY_OF -> new Conditions.AnyOf(several(this::condition));
          case ExpressionEncoder.NOT -> new Conditions.Not(condition());
          case ExpressionEncoder.COMPARE ->
              new Conditions.Compare(comparator(), operand(), operand());
          case ExpressionEncoder.BETWEEN -> new Conditions.Between(operand(), operand(), operand());
          case ExpressionEncoder.IN -> new Conditions.In(operand(), several(this::operand));
          case ExpressionEncoder.EXISTS -> new Conditions.Exists(path(), true);
          case ExpressionEncoder.EXISTS_NOT -> new Conditions.Exists(path(), false);
          case ExpressionEncoder.HAS_TYPE ->
              new Conditions.HasType(operand(), AttributeType.valueOf(text()));
          case ExpressionEncoder.BEGINS_WITH -> new Conditions.BeginsWith(operand(), operand());
          case ExpressionEncoder.CONTAINS -> new Conditions.Contains(operand(), operand());
          case ExpressionEncoder.LEGACY_FILTER -> new Conditions.LegacyFilter(condition());
          default -> throw unknown(tag);
        };
    depth--;
    return condition;
  }

  private Comparator comparator() {
    String symbol = text();
    Comparator comparator = Comparator.ofSymbol(symbol);
    if (comparator == null) {
      throw new IllegalArgumentException("an expression with the unknown comparator " + symbol);
    }
    return comparator;
  }

  private Operand operand() {
    int tag = enter();
    Operand operand =
        switch (tag) {
          case ExpressionEncoder.PATH -> new Operand.OfPath(path());
          case ExpressionEncoder.LITERAL -> new Operand.Literal(value());
          case ExpressionEncoder.TRUTH -> new Operand.Truth(condition());
          case ExpressionEncoder.SIZE -> new Operand.Size(operand());
          default -> throw unknown(tag);
        };
    depth--;
    return operand;
  }

  private UpdateAction action(Path path) {
    int tag = tag();
    return switch (tag) {
      case ExpressionEncoder.PUT -> new UpdateAction.Put(updateValue(), path.length());
      case ExpressionEncoder.REMOVE -> new UpdateAction.Remove();
      case ExpressionEncoder.ADD -> new UpdateAction.Add(value(), false);
      case ExpressionEncoder.DELETE -> new UpdateAction.Delete(value(), false);
      case ExpressionEncoder.LEGACY_ADD -> new UpdateAction.Add(value(), true);
      case ExpressionEncoder.LEGACY_DELETE -> new UpdateAction.Delete(value(), true);
      default -> throw unknown(tag);
    };
  }

  private UpdateValue updateValue() {
    int tag = enter();
    UpdateValue value =
        switch (tag) {
          case ExpressionEncoder.PATH -> new UpdateValue.OfPath(path());
          case ExpressionEncoder.LITERAL -> new UpdateValue.Literal(value());
          case ExpressionEncoder.IF_NOT_EXISTS ->
              new UpdateValue.IfNotExists(path(), updateValue());
          case ExpressionEncoder.LIST_APPEND ->
              new UpdateValue.ListAppend(updateValue(), updateValue());
          case ExpressionEncoder.PLUS -> new UpdateValue.Sum(updateValue(), updateValue(), false);
          case ExpressionEncoder.MINUS -> new UpdateValue.Sum(updateValue(), updateValue(), true);
          default -> throw unknown(tag);
        };
    depth--;
    return value;
  }

  private Path path() {
    String top = text();
    int count = count();
    List<PathElement> rest = new ArrayList<>(count);
    for (int index = 0; index < count; index++) {
      int tag = tag();
      rest.add(
          switch (tag) {
            case ExpressionEncoder.NAME -> new PathElement.Name(text());
            case ExpressionEncoder.INDEX -> new PathElement.Index(number());
            default -> throw unknown(tag);
          });
    }
    return new Path(top, List.copyOf(rest));
  }

  private AttributeValue value() {
    @Nullable AttributeValue value;
    try {
      value = Item.ofEncoded(bytes()).get(ExpressionEncoder.VALUE);
    } catch (InvariantBrokenException damaged) {
      throw new IllegalArgumentException("an expression with a damaged value", damaged);
    }
    if (value == null) {
      throw new IllegalArgumentException("an expression without one of its values");
    }
    return value;
  }

  private String text() {
    return new String(bytes(), StandardCharsets.UTF_8);
  }

  private byte[] bytes() {
    int length = count();
    position += length;
    return Arrays.copyOfRange(source, position - length, position);
  }

  /** Reads a count of elements that take at least one byte each. */
  private int count() {
    int count = number();
    if (count > source.length - position) {
      throw cutOff();
    }
    return count;
  }

  private int number() {
    long number = 0;
    for (int shift = 0; shift < Integer.SIZE; shift += 7) {
      int next = tag();
      number |= (long) (next & 0x7F) << shift;
      if ((next & 0x80) == 0) {
        if (number > Integer.MAX_VALUE) {
          break;
        }
        return (int) number;
      }
    }
    throw new IllegalArgumentException("an expression with a number that is too large");
  }

  private int enter() {
    depth++;
    if (depth > DEPTH_MAX) {
      throw new IllegalArgumentException("an expression that is nested too deeply");
    }
    return tag();
  }

  private int tag() {
    if (position >= source.length) {
      throw cutOff();
    }
    return Byte.toUnsignedInt(source[position++]);
  }

  private void end() {
    if (position != source.length) {
      throw new IllegalArgumentException("an expression with bytes behind its end");
    }
  }

  private static IllegalArgumentException cutOff() {
    return new IllegalArgumentException("an expression that is cut off");
  }

  private static IllegalArgumentException unknown(int tag) {
    return new IllegalArgumentException("an expression with the unknown part " + tag);
  }
}
