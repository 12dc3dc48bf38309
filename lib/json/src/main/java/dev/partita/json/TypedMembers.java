package dev.partita.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the members of an object by type, without converting them. A null member counts as missing.
 *
 * @param <E> what the caller throws for a missing or wrong member
 */
public final class TypedMembers<E extends Exception> {
  /** Creates the errors, in the words of the caller's API. */
  public interface Errors<E extends Exception> {
    /** A required member is missing. */
    E missing(String name);

    /** A member, or an element of it, is not of the expected type. */
    E wrongType(String name, @Nullable Object value, Class<?> expected);
  }

  private final Map<?, ?> members;
  private final Errors<E> errors;

  /** Wraps an object of a tree. */
  public TypedMembers(Map<?, ?> members, Errors<E> errors) {
    this.members = members;
    this.errors = errors;
  }

  /** The names of all members in order, including those that are null. */
  public List<String> names() {
    return members.keySet().stream().map(String::valueOf).toList();
  }

  /** Whether the member is present. */
  public boolean has(String name) {
    return members.get(name) != null;
  }

  /** A required member. */
  public <T> T required(String name, Class<T> type) throws E {
    T value = optional(name, type);
    if (value == null) {
      throw errors.missing(name);
    }
    return value;
  }

  /** A member; null if it is missing. */
  public <T> @Nullable T optional(String name, Class<T> type) throws E {
    Object value = members.get(name);
    return value == null ? null : cast(name, value, type);
  }

  /** An object; without members if it is missing. */
  public TypedMembers<E> object(String name) throws E {
    Map<?, ?> object = optional(name, Map.class);
    return new TypedMembers<>(object == null ? Map.of() : object, errors);
  }

  /** A list whose elements are of one type; empty if it is missing. */
  public <T> List<T> list(String name, Class<T> type) throws E {
    List<?> list = optional(name, List.class);
    List<T> elements = new ArrayList<>();
    if (list != null) {
      for (Object element : list) {
        elements.add(cast(name, element, type));
      }
    }
    return elements;
  }

  /** A list of objects; empty if it is missing. */
  public List<TypedMembers<E>> objects(String name) throws E {
    List<TypedMembers<E>> objects = new ArrayList<>();
    for (Map<?, ?> object : list(name, Map.class)) {
      objects.add(new TypedMembers<>(object, errors));
    }
    return objects;
  }

  private <T> T cast(String name, @Nullable Object value, Class<T> type) throws E {
    if (value == null || !type.isInstance(value)) {
      throw errors.wrongType(name, value, type);
    }
    return type.cast(value);
  }
}
