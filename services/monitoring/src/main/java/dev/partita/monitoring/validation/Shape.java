package dev.partita.monitoring.validation;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The type and constraints of a value in a request.
 *
 * @param min of a number, or of the length of a string, list or map
 * @param values of an enum; otherwise empty
 * @param children the members of a structure, a list's "member", or a map's "key" and "value"
 * @param isOwnAccount whether the value must be the account ID of this server
 * @param unsupported the missing feature for which any value is rejected
 */
record Shape(
    Type type,
    long min,
    long max,
    @Nullable Pattern pattern,
    List<String> values,
    Map<String, Shape> children,
    boolean isRequired,
    boolean isOwnAccount,
    @Nullable String unsupported) {

  enum Type {
    STRING,
    BOOLEAN,
    INTEGER,
    DOUBLE,
    TIMESTAMP,
    LIST,
    MAP,
    STRUCTURE
  }

  Shape child(String name) {
    return Objects.requireNonNull(children.get(name));
  }
}
