package dev.partita.monitoring.wire;

import dev.partita.json.TypedMembers;
import dev.partita.monitoring.wire.ServiceException.Kind;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The members of a structure, whatever protocol it came in: maps, lists, texts, numbers and truth
 * values. In the query protocol, numbers and truth values are texts.
 */
public final class Parameters {
  private static final double MILLIS = 1_000;

  private static final TypedMembers.Errors<ServiceException> ERRORS =
      new TypedMembers.Errors<>() {
        @Override
        public ServiceException missing(String name) {
          return new ServiceException(Kind.MISSING, "The parameter " + name + " is required.");
        }

        @Override
        public ServiceException wrongType(String name, @Nullable Object value, Class<?> expected) {
          return wrong(name, value);
        }
      };

  private final Map<?, ?> members;
  private final TypedMembers<ServiceException> typed;

  /** The members of a structure that was read by {@link TreeCodec}. */
  public Parameters(Map<?, ?> members) {
    this.members = members;
    this.typed = new TypedMembers<>(members, ERRORS);
  }

  /** All members, by name. */
  public Map<String, Object> members() {
    Map<String, Object> copy = new LinkedHashMap<>();
    members.forEach((name, value) -> copy.put(name.toString(), value));
    return copy;
  }

  /** Whether a member is there. */
  public boolean has(String name) {
    return typed.has(name);
  }

  private Object required(String name) {
    return typed.required(name, Object.class);
  }

  private static ServiceException wrong(String name, @Nullable Object value) {
    return new ServiceException(
        Kind.INVALID_VALUE, "The value " + value + " for parameter " + name + " is invalid.");
  }

  /** A text that must be there. */
  public String text(String name) {
    return required(name).toString();
  }

  /** A text; null if it is missing. */
  public @Nullable String optionalText(String name) {
    return has(name) ? text(name) : null;
  }

  /** A whole number that must be there. */
  public long integer(String name) {
    Object value = required(name);
    try {
      return value instanceof Number number ? number.longValue() : Long.parseLong(value.toString());
    } catch (NumberFormatException malformed) {
      throw wrong(name, value);
    }
  }

  /** A whole number; {@code absent} if it is missing. */
  public long integer(String name, long absent) {
    return has(name) ? integer(name) : absent;
  }

  /** A number that must be there. */
  public double number(String name) {
    Object value = required(name);
    try {
      return value instanceof Number number
          ? number.doubleValue()
          : Double.parseDouble(value.toString());
    } catch (NumberFormatException malformed) {
      throw wrong(name, value);
    }
  }

  /** A truth value; {@code absent} if it is missing. */
  public boolean flag(String name, boolean absent) {
    return has(name) ? Boolean.parseBoolean(text(name)) : absent;
  }

  /** A time that must be there: seconds since 1970, or a text of ISO 8601. */
  public Instant time(String name) {
    Object value = required(name);
    try {
      if (value instanceof Number number) {
        return Instant.ofEpochMilli(Math.round(number.doubleValue() * MILLIS));
      }
      String text = value.toString();
      return text.matches("-?[0-9.]+")
          ? Instant.ofEpochMilli(Math.round(Double.parseDouble(text) * MILLIS))
          : OffsetDateTime.parse(text.matches(".*(Z|[+-]\\d\\d:?\\d\\d)") ? text : text + "Z")
              .withOffsetSameInstant(ZoneOffset.UTC)
              .toInstant();
    } catch (DateTimeException | NumberFormatException malformed) {
      throw wrong(name, value);
    }
  }

  /** A structure that must be there. */
  public Parameters structure(String name) {
    return new Parameters(typed.required(name, Map.class));
  }

  /** A list of structures; empty if it is missing. */
  public List<Parameters> structures(String name) {
    List<Parameters> structures = new ArrayList<>();
    for (Map<?, ?> map : typed.list(name, Map.class)) {
      structures.add(new Parameters(map));
    }
    return structures;
  }

  /** A list of texts; empty if it is missing. */
  public List<String> texts(String name) {
    return typed.list(name, Object.class).stream().map(Object::toString).toList();
  }
}
