package dev.partita.model.expression;

import dev.partita.model.AttributeValue;
import dev.partita.model.expression.OperandSyntax.PathSyntax;
import dev.partita.model.expression.OperandSyntax.ValueSyntax;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The values of the placeholders of one request, and which of them were used. Used for one request
 * by one thread. All methods throw {@link ExpressionException} with AWS's message.
 */
final class PlaceholderValues {
  private final Map<String, String> names;
  private final Map<String, AttributeValue> values;
  private final long bytes;
  private final Set<String> used = new HashSet<>();

  /**
   * The placeholders of a request.
   *
   * @param bytes the size of all names and values together, or more
   */
  PlaceholderValues(Map<String, String> names, Map<String, AttributeValue> values, long bytes) {
    this.names = names;
    this.values = values;
    this.bytes = bytes;
  }

  /** An upper bound of the size of any name or value. */
  long bytes() {
    return bytes;
  }

  /** Replaces the placeholders in a path. */
  Path resolve(ExpressionKind kind, PathSyntax path) {
    Path literal = path.literal();
    if (literal != null) {
      return literal;
    }
    List<PathElement> elements = new ArrayList<>(path.elements().size());
    for (PathElement element : path.elements()) {
      elements.add(
          element instanceof PathElement.Name(String name) && name.startsWith("#")
              ? new PathElement.Name(resolveName(kind, name))
              : element);
    }
    return Path.of(elements);
  }

  private String resolveName(ExpressionKind kind, String placeholder) {
    String name = names.get(placeholder);
    if (name == null) {
      throw kind.invalid(
          "An expression attribute name used in the document path is not defined; attribute name: "
              + placeholder);
    }
    used.add(placeholder);
    return name;
  }

  /** The value of the placeholder. */
  AttributeValue resolve(ExpressionKind kind, ValueSyntax syntax) {
    AttributeValue value = values.get(syntax.placeholder());
    if (value == null) {
      throw kind.invalid(
          "An expression attribute value used in expression is not defined; attribute value: "
              + syntax.placeholder());
    }
    used.add(syntax.placeholder());
    return value;
  }

  /** Whether the request has a value for the placeholder. */
  boolean isDefined(ValueSyntax syntax) {
    return values.containsKey(syntax.placeholder());
  }

  /** Checks that all names and values were used. */
  void checkAllUsed() {
    checkUsed("ExpressionAttributeNames", names.keySet());
    checkUsed("ExpressionAttributeValues", values.keySet());
  }

  private void checkUsed(String parameter, Set<String> placeholders) {
    if (used.containsAll(placeholders)) {
      return;
    }
    List<String> unused = new ArrayList<>(placeholders);
    unused.removeAll(used);
    throw new ExpressionException(
        "Value provided in "
            + parameter
            + " unused in expressions: keys: {"
            + String.join(", ", unused)
            + "}");
  }
}
