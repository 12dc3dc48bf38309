package dev.partita.json;

import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Converts between a record and an object of a tree, without reflection. One description serves
 * both directions, so a writer and a reader cannot disagree about a name or a type:
 *
 * {@snippet :
 * record Group(long id, @Nullable String leader) {
 *   static final RecordCodec<Group> CODEC =
 *       new RecordCodec<>(
 *           json ->
 *               new Group(
 *                   json.member("Group", NUMBER, Group::id),
 *                   json.optional("Leader", TEXT, Group::leader)));
 * }
 * }
 *
 * <p>Members are written in the order of the description. Versions differ during a rolling upgrade,
 * so reading accepts missing and unknown members. A member of the wrong type is an error, because a
 * released member never changes its type.
 */
public final class RecordCodec<R> extends JsonType<R> {
  private final Function<Binding<R>, R> description;

  /**
   * Creates a codec.
   *
   * @param description creates the record from the binding's results, and has no other effect
   */
  public RecordCodec(Function<Binding<R>, R> description) {
    this.description = description;
  }

  /** Converts a record to an object. */
  @Override
  public Map<String, Object> toTree(R record) {
    Map<String, Object> object = new LinkedHashMap<>();
    var _ = description.apply(new Writing<>(record, object));
    return object;
  }

  /**
   * Converts an object to a record.
   *
   * @throws IOException if a member has the wrong type
   */
  public R fromTree(Map<String, ?> object) throws IOException {
    try {
      return fromValue("", object);
    } catch (WrongType wrong) {
      throw new IOException("malformed response: " + wrong.getMessage(), wrong);
    }
  }

  @Override
  R fromValue(String name, @Nullable Object value) {
    Map<?, ?> object = cast(name, value, Map.class);
    Map<String, Object> unread = new LinkedHashMap<>();
    object.forEach((key, member) -> unread.put(String.valueOf(key), member));
    return description.apply(new Reading<>(object, unread, /* isInline= */ false));
  }

  @Override
  R absent() {
    return fromValue("", Map.of());
  }

  /** The accessor of a component that may be null. */
  @FunctionalInterface
  public interface NullableComponent<R, T> {
    /** The component of {@code record}. */
    @Nullable T of(R record);
  }

  /** Binds members to components. Each method returns the value of the component. */
  public sealed interface Binding<R> {
    /** A member that is always written. If it is missing, it has the default of its type. */
    <T> T member(String name, JsonType<T> type, Function<R, T> component);

    /** A member that is missing exactly if the component is null. */
    <T> @Nullable T optional(String name, JsonType<T> type, NullableComponent<R, T> component);

    /** A record whose members are part of this object. */
    <T> T inline(RecordCodec<T> codec, Function<R, T> component);

    /**
     * The members that this version does not know, for a record that is passed on. Must be the last
     * call. An inline record reads none: they belong to the record around it.
     */
    Map<String, Object> unknown(Function<R, Map<String, Object>> component);
  }

  private record Writing<R>(R source, Map<String, Object> object) implements Binding<R> {
    @Override
    public <T> T member(String name, JsonType<T> type, Function<R, T> component) {
      T value = component.apply(source);
      object.put(name, type.toTree(value));
      return value;
    }

    @Override
    public <T> @Nullable T optional(
        String name, JsonType<T> type, NullableComponent<R, T> component) {
      T value = component.of(source);
      if (value != null) {
        object.put(name, type.toTree(value));
      }
      return value;
    }

    @Override
    public <T> T inline(RecordCodec<T> codec, Function<R, T> component) {
      return codec.description.apply(new Writing<>(component.apply(source), object));
    }

    @Override
    public Map<String, Object> unknown(Function<R, Map<String, Object>> component) {
      Map<String, Object> members = component.apply(source);
      members.forEach(object::putIfAbsent);
      return members;
    }
  }

  private record Reading<R>(Map<?, ?> object, Map<String, Object> unread, boolean isInline)
      implements Binding<R> {
    @Override
    public <T> T member(String name, JsonType<T> type, Function<R, T> component) {
      T value = take(name, type);
      return value == null ? type.absent() : value;
    }

    @Override
    public <T> @Nullable T optional(
        String name, JsonType<T> type, NullableComponent<R, T> component) {
      return take(name, type);
    }

    @Override
    public <T> T inline(RecordCodec<T> codec, Function<R, T> component) {
      return codec.description.apply(new Reading<>(object, unread, /* isInline= */ true));
    }

    @Override
    public Map<String, Object> unknown(Function<R, Map<String, Object>> component) {
      return isInline ? Map.of() : Collections.unmodifiableMap(unread);
    }

    private <T> @Nullable T take(String name, JsonType<T> type) {
      unread.remove(name);
      Object value = object.get(name);
      return value == null ? null : type.fromValue(name, value);
    }
  }
}
