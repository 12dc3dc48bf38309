package dev.partita.json;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The type of a member of a record. Constants of an enum are {@link #TEXT}, because a newer version
 * may have more of them.
 *
 * @param <T> the type of the record's component
 */
public abstract sealed class JsonType<T>
    permits JsonType.Scalar, JsonType.ListOf, JsonType.MapOf, RecordCodec {
  /** A string; empty by default. */
  public static final JsonType<String> TEXT = new Scalar<>(String.class, "");

  /** A whole number; 0 by default. */
  public static final JsonType<Long> NUMBER = new Scalar<>(Long.class, 0L);

  /** A boolean; false by default. */
  public static final JsonType<Boolean> FLAG = new Scalar<>(Boolean.class, false);

  JsonType() {}

  /** A list; empty by default. */
  public static <T> JsonType<List<T>> listOf(JsonType<T> element) {
    return new ListOf<>(element);
  }

  /** An object whose names are data; empty by default. */
  public static <T> JsonType<Map<String, T>> mapOf(JsonType<T> value) {
    return new MapOf<>(value);
  }

  /** Converts a component to a tree. */
  public abstract Object toTree(T value);

  /** Converts a value of the member {@code name}; throws {@link WrongType} if it does not fit. */
  abstract T fromValue(String name, @Nullable Object value);

  /** The value of a member that is missing. */
  abstract T absent();

  static <T> T cast(String name, @Nullable Object value, Class<T> type) {
    if (value == null || !type.isInstance(value)) {
      throw new WrongType(name);
    }
    return type.cast(value);
  }

  /** Unchecked, because a record's description also serves writing, which cannot fail. */
  static final class WrongType extends RuntimeException {
    private static final long serialVersionUID = 1L;

    WrongType(String name) {
      super("the member " + name + " has the wrong type");
    }
  }

  static final class Scalar<T> extends JsonType<T> {
    private final Class<T> type;
    private final T absent;

    private Scalar(Class<T> type, T absent) {
      this.type = type;
      this.absent = absent;
    }

    @Override
    public Object toTree(T value) {
      return value;
    }

    @Override
    T fromValue(String name, @Nullable Object value) {
      return cast(name, value instanceof Integer small ? Long.valueOf(small) : value, type);
    }

    @Override
    T absent() {
      return absent;
    }
  }

  static final class ListOf<T> extends JsonType<List<T>> {
    private final JsonType<T> element;

    private ListOf(JsonType<T> element) {
      this.element = element;
    }

    @Override
    public Object toTree(List<T> list) {
      return list.stream().map(element::toTree).toList();
    }

    @Override
    List<T> fromValue(String name, @Nullable Object value) {
      List<T> list = new ArrayList<>();
      for (Object each : cast(name, value, List.class)) {
        list.add(element.fromValue(name, each));
      }
      return List.copyOf(list);
    }

    @Override
    List<T> absent() {
      return List.of();
    }
  }

  static final class MapOf<T> extends JsonType<Map<String, T>> {
    private final JsonType<T> member;

    private MapOf(JsonType<T> member) {
      this.member = member;
    }

    @Override
    public Object toTree(Map<String, T> map) {
      Map<String, Object> object = new LinkedHashMap<>();
      map.forEach((key, each) -> object.put(key, member.toTree(each)));
      return object;
    }

    @Override
    Map<String, T> fromValue(String name, @Nullable Object value) {
      Map<?, ?> object = cast(name, value, Map.class);
      Map<String, T> map = new LinkedHashMap<>();
      object.forEach((key, each) -> map.put(String.valueOf(key), member.fromValue(name, each)));
      return Collections.unmodifiableMap(map);
    }

    @Override
    Map<String, T> absent() {
      return Map.of();
    }
  }
}
