package dev.partita.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts one class of record by the rules of {@link JsonRecord}. Only the declared types decide
 * which classes are instantiated; the input never names one.
 */
final class RecordLayout {
  /** An attribute's name may have 64 KB, which is more than Jackson's default. */
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(StreamReadConstraints.builder().maxNameLength(1 << 20).build())
          .build();

  private static final Map<Class<?>, Object> DEFAULTS =
      Map.of(
          String.class,
          "",
          long.class,
          0L,
          double.class,
          0.0,
          boolean.class,
          false,
          List.class,
          List.of());

  private static final ClassValue<RecordLayout> LAYOUTS =
      new ClassValue<>() {
        @Override
        protected RecordLayout computeValue(Class<?> type) {
          return new RecordLayout(type);
        }
      };

  private final List<Member> members;
  private final Constructor<?> constructor;

  /** {@code absent} is the tree that replaces a missing member; null for an optional one. */
  private record Member(
      String name, Method accessor, @Nullable Object absent, boolean isInline, boolean isUnknown) {
    static Member of(RecordComponent component) {
      JsonRecord.Name given = component.getAnnotation(JsonRecord.Name.class);
      String own = component.getName().replaceFirst("^is(?=[A-Z])", "");
      Method accessor = component.getAccessor();
      accessor.setAccessible(true);
      return new Member(
          given == null ? Character.toUpperCase(own.charAt(0)) + own.substring(1) : given.value(),
          accessor,
          component.getAnnotatedType().isAnnotationPresent(Nullable.class)
              ? null
              : DEFAULTS.getOrDefault(component.getType(), Map.of()),
          component.isAnnotationPresent(JsonRecord.Inline.class),
          component.isAnnotationPresent(JsonRecord.Unknown.class));
    }
  }

  private RecordLayout(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    members = Stream.of(components).map(Member::of).toList();
    try {
      constructor =
          type.getDeclaredConstructor(
              Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException missing) {
      throw new IllegalStateException(missing);
    }
    constructor.setAccessible(true);
  }

  static RecordLayout of(Class<?> type) {
    return LAYOUTS.get(type);
  }

  static Map<?, ?> parse(String json) throws IOException {
    try (JsonParser parser = JSON.createParser(json)) {
      if (new TreeReader(Nulls.OMIT).readDocument(parser) instanceof Map<?, ?> object) {
        return object;
      }
    } catch (JsonProcessingException malformed) {
      throw new IOException("malformed response: the body is not JSON", malformed);
    }
    throw new IOException("malformed response: the body must be a JSON object");
  }

  Map<String, Object> write(Object source) {
    Map<String, Object> object = new LinkedHashMap<>();
    for (Member member : members) {
      Object tree;
      try {
        tree = toTree(member.accessor.invoke(source));
      } catch (ReflectiveOperationException failed) {
        throw new IllegalStateException(failed);
      }
      if ((member.isInline || member.isUnknown) && tree instanceof Map<?, ?> more) {
        more.forEach((name, value) -> object.putIfAbsent(name.toString(), value));
      } else if (tree != null) {
        object.put(member.name, tree);
      }
    }
    return object;
  }

  private static @Nullable Object toTree(@Nullable Object value) {
    return switch (value) {
      case JsonRecord nested -> nested.toTree();
      case Record nested -> of(nested.getClass()).write(nested);
      case List<?> list -> list.stream().map(RecordLayout::toTree).toList();
      case Map<?, ?> map -> {
        Map<Object, @Nullable Object> object = new LinkedHashMap<>();
        map.forEach((key, each) -> object.put(key, toTree(each)));
        yield object;
      }
      case null, default -> value;
    };
  }

  Object read(Map<?, ?> object) throws IOException {
    return read(new LinkedHashMap<>(object), /* isInline= */ false);
  }

  private Object read(Map<?, ?> unread, boolean isInline) throws IOException {
    List<@Nullable Object> components = new ArrayList<>();
    for (Member member : members) {
      if (member.isInline) {
        components.add(of(member.accessor.getReturnType()).read(unread, /* isInline= */ true));
      } else if (member.isUnknown) {
        components.add(isInline ? Map.of() : Collections.unmodifiableMap(unread));
      } else {
        Object given = unread.remove(member.name);
        Object tree = given == null ? member.absent : given;
        Type type = member.accessor.getGenericReturnType();
        components.add(tree == null ? null : fromTree(member.name, type, tree));
      }
    }
    try {
      return constructor.newInstance(components.toArray());
    } catch (ReflectiveOperationException failed) {
      throw new IllegalStateException(failed);
    }
  }

  private static Object fromTree(String name, Type type, @Nullable Object tree) throws IOException {
    Class<?> raw =
        (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    return switch (tree) {
      case List<?> list when raw == List.class -> {
        List<Object> elements = new ArrayList<>();
        for (Object each : list) {
          elements.add(fromTree(name, argument(type, 0), each));
        }
        yield List.copyOf(elements);
      }
      case Map<?, ?> object when raw == Map.class -> {
        Map<Object, Object> map = new LinkedHashMap<>();
        for (Map.Entry<?, ?> each : object.entrySet()) {
          map.put(each.getKey(), fromTree(name, argument(type, 1), each.getValue()));
        }
        yield Collections.unmodifiableMap(map);
      }
      case Map<?, ?> object when raw.isRecord() -> of(raw).read(object);
      case Integer number when raw == long.class || raw == Long.class -> Long.valueOf(number);
      case Long number when raw == long.class -> number;
      case Number number when raw == double.class || raw == Double.class -> number.doubleValue();
      case Boolean flag when raw == boolean.class -> flag;
      case String text when raw == Instant.class -> {
        try {
          yield Instant.parse(text);
        } catch (DateTimeException malformed) {
          throw wrongType(name);
        }
      }
      case Object same when raw.isInstance(same) -> same;
      case null, default -> throw wrongType(name);
    };
  }

  private static Type argument(Type type, int index) {
    return ((ParameterizedType) type).getActualTypeArguments()[index];
  }

  private static IOException wrongType(String name) {
    return new IOException("malformed response: the member " + name + " has the wrong type");
  }
}
