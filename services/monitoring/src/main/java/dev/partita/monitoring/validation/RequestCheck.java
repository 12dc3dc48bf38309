package dev.partita.monitoring.validation;

import dev.partita.monitoring.wire.Parameters;
import dev.partita.monitoring.wire.ServiceException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks one request against its shape, and converts the strings of the query protocol. */
final class RequestCheck {
  private static final int VIOLATIONS_MAX = 20;
  private static final int QUOTED_LENGTH_MAX = 300;
  private static final Instant TIME_MIN = Instant.parse("0001-01-01T00:00:00Z");
  private static final Instant TIME_MAX = Instant.parse("9999-12-31T23:59:59.999Z");

  private final ServiceModel.Operation operation;
  private final String accountId;
  private final List<String> violations = new ArrayList<>();

  RequestCheck(ServiceModel.Operation operation, String accountId) {
    this.operation = operation;
    this.accountId = accountId;
  }

  Parameters run(Parameters request) {
    Map<String, Object> typed = structure(operation.input(), request.members(), "");
    if (!violations.isEmpty()) {
      throw rejection();
    }
    return new Parameters(typed);
  }

  private ServiceException rejection() {
    return new ServiceException(
        operation.invalid(),
        "%d validation error%s detected: %s"
            .formatted(
                violations.size(),
                violations.size() == 1 ? "" : "s",
                String.join("; ", violations)));
  }

  private Object check(Shape shape, Object value, String path) {
    return switch (shape.type()) {
      case STRUCTURE -> structure(shape, asMap(value, path), path + ".");
      case MAP -> map(shape, asMap(value, path), path);
      case LIST -> list(shape, value, path);
      case STRING -> string(shape, value, path);
      case INTEGER -> integer(shape, value, path);
      case DOUBLE -> decimal(value, path);
      case TIMESTAMP -> timestamp(value, path);
      case BOOLEAN -> {
        String text = value.toString();
        if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
          throw wrongType(value, path, "a boolean");
        }
        yield Boolean.valueOf(text);
      }
    };
  }

  private Map<?, ?> asMap(Object value, String path) {
    if (value instanceof Map<?, ?> map) {
      return map;
    } else if (value.equals("")) {
      return Map.of();
    }
    throw wrongType(value, path, "a structure");
  }

  private Map<String, Object> structure(Shape shape, Map<?, ?> members, String prefix) {
    Map<String, Object> typed = new LinkedHashMap<>();
    shape
        .children()
        .forEach((name, member) -> {
          Object value = members.get(name);
          String path = prefix + Character.toLowerCase(name.charAt(0)) + name.substring(1);
          if (value != null && member.unsupported() != null) {
            throw new ServiceException(
                operation.invalid(),
                name + " cannot be used: Partita does not support " + member.unsupported() + ".");
          } else if (value != null) {
            typed.put(name, check(member, value, path));
          } else if (member.isRequired() && operation.missing() != operation.invalid()) {
            throw new ServiceException(
                operation.missing(), "The parameter " + name + " is required.");
          } else if (member.isRequired()) {
            add("null", path, "not be null");
          }
        });
    return typed;
  }

  private Map<Object, Object> map(Shape shape, Map<?, ?> entries, String path) {
    checkLength(shape, entries.size(), entries, path);
    Map<Object, Object> typed = new LinkedHashMap<>();
    entries.forEach((key, value) ->
        typed.put(check(shape.child("key"), key, path), check(shape.child("value"), value, path)));
    return typed;
  }

  private List<Object> list(Shape shape, Object value, String path) {
    // The query protocol sends an empty list as an empty string.
    if (!((value.equals("") ? List.of() : value) instanceof List<?> elements)) {
      throw wrongType(value, path, "a list");
    }
    List<Object> typed = new ArrayList<>();
    if (checkLength(shape, elements.size(), elements, path)) {
      for (Object element : elements) {
        typed.add(
            check(shape.child("member"), element, path + "." + (typed.size() + 1) + ".member"));
      }
    }
    return typed;
  }

  private String string(Shape shape, Object value, String path) {
    if (!(value instanceof String text)) {
      throw wrongType(value, path, "a string");
    }
    // The length first: some patterns of the model backtrack.
    if (!checkLength(shape, text.codePointCount(0, text.length()), text, path)) {
      return text;
    }
    if (!shape.values().isEmpty() && !shape.values().contains(text)) {
      add(quote(text), path, "satisfy enum value set: " + shape.values());
    } else if (shape.pattern() != null && !shape.pattern().matcher(text).matches()) {
      add(quote(text), path, "satisfy regular expression pattern: " + shape.pattern());
    } else if (shape.isOwnAccount() && !text.equals(accountId)) {
      add(quote(text), path, "be the account of this server, " + accountId);
    }
    return text;
  }

  private long integer(Shape shape, Object value, String path) {
    double number = decimal(value, path);
    if (number != (int) number) {
      throw wrongType(value, path, "a 32-bit integer");
    }
    long whole = (long) number;
    if (whole < shape.min()) {
      add(quote(whole), path, "have value greater than or equal to " + shape.min());
    } else if (whole > shape.max()) {
      add(quote(whole), path, "have value less than or equal to " + shape.max());
    }
    return whole;
  }

  private double decimal(Object value, String path) {
    String text = value.toString();
    if (text.matches("[+-]?(\\d{1,400}\\.?\\d{0,400}|\\.\\d{1,400})([eE][+-]?\\d{1,4})?")) {
      double number = Double.parseDouble(text);
      if (Double.isFinite(number)) {
        return number;
      }
    }
    throw wrongType(value, path, "a finite number");
  }

  private Instant timestamp(Object value, String path) {
    Instant time;
    try {
      time = new Parameters(Map.of(path, value)).time(path);
    } catch (ServiceException malformed) {
      throw wrongType(value, path, "a timestamp");
    }
    if (time.isBefore(TIME_MIN) || time.isAfter(TIME_MAX)) {
      throw wrongType(value, path, "a timestamp in the years 1 to 9999");
    }
    return time;
  }

  private boolean checkLength(Shape shape, int length, Object value, String path) {
    if (length < shape.min()) {
      add(quote(value), path, "have length greater than or equal to " + shape.min());
    } else if (length > shape.max()) {
      add(quote(value), path, "have length less than or equal to " + shape.max());
    }
    return length >= shape.min() && length <= shape.max();
  }

  private ServiceException wrongType(Object value, String path, String type) {
    add(quote(value), path, "be " + type);
    return rejection();
  }

  private void add(String value, String path, String rule) {
    violations.add(
        "Value %s at '%s' failed to satisfy constraint: Member must %s"
            .formatted(value, path, rule));
    if (violations.size() == VIOLATIONS_MAX) {
      throw rejection();
    }
  }

  /** Shortened, and with control characters escaped, which XML cannot contain. */
  private static String quote(Object value) {
    String text = value.toString();
    StringBuilder quoted = new StringBuilder("'");
    text.codePoints()
        .limit(QUOTED_LENGTH_MAX)
        .forEach(code ->
            quoted.append(
                Character.isISOControl(code)
                    ? "\\u%04x".formatted(code)
                    : Character.toString(code)));
    boolean isCut = text.codePointCount(0, text.length()) > QUOTED_LENGTH_MAX;
    return quoted.append(isCut ? "...'" : "'").toString();
  }
}
