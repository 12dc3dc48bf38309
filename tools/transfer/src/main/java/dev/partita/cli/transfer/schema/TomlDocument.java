package dev.partita.cli.transfer.schema;

import dev.partita.client.JsonTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts TOML to a JSON tree, in which booleans, numbers and dates are {@link BareScalar}s. It
 * accepts some invalid documents, such as one that opens a table twice. Errors quote no values,
 * which may be secrets.
 */
final class TomlDocument {
  private static final int DEPTH_MAX = 100;
  private static final int NODES_MAX = 100_000;
  private static final Pattern SPACE = Pattern.compile("[ \t]*+");
  private static final Pattern BLANK = Pattern.compile("(?:[ \t\n]|#[^\n]*+)*+");
  private static final Pattern LINE_END = Pattern.compile("[ \t]*+(?:#[^\n]*+)?(?:\n|\\z)");
  private static final Pattern CONTINUATION = Pattern.compile("\\\\[ \t]*+\n[ \t\n]*+");
  private static final Pattern CODE_POINT =
      Pattern.compile("x\\p{XDigit}{2}|u\\p{XDigit}{4}|U00(?:0\\p{XDigit}|10)\\p{XDigit}{4}");
  private static final Pattern KEY = Pattern.compile("[\\w-]++");
  private static final Pattern BARE =
      Pattern.compile("true|false|[-+]?(?:inf|nan|[0-9][\\w.:+-]*+(?: [0-9][\\w.:+-]*+)?)");

  private final String text;
  private int position;
  private int nodes;

  private TomlDocument(String text) {
    this.text = text;
  }

  static JsonTree parse(String text) throws IOException {
    return new JsonTree(new TomlDocument(text.replace("\r\n", "\n")).document());
  }

  private Map<String, Object> document() throws IOException {
    Map<String, Object> root = newTable();
    Map<String, Object> table = root;
    for (take(BLANK); position < text.length(); take(BLANK)) {
      if (take("[[")) {
        table = appended(root, key());
        expect("]]");
      } else if (take("[")) {
        table = below(root, key());
        expect("]");
      } else {
        member(table, 0);
      }
      if (take(LINE_END) == null) {
        throw invalid("expected the end of the line");
      }
    }
    return root;
  }

  /** The table at a path, which is created if necessary. An array stands for its last table. */
  @SuppressWarnings("unchecked") // all maps come from newTable
  private Map<String, Object> below(Map<String, Object> start, List<String> path)
      throws IOException {
    Map<String, Object> table = start;
    for (String name : path) {
      table.putIfAbsent(name, newTable());
      Object next = table.get(name);
      next = next instanceof List<?> list && !list.isEmpty() ? list.getLast() : next;
      if (!(next instanceof Map<?, ?>)) {
        throw invalid("a key is defined twice");
      }
      table = (Map<String, Object>) next;
    }
    return table;
  }

  /** Adds a table to the array at a path. */
  @SuppressWarnings("unchecked") // all lists hold objects
  private Map<String, Object> appended(Map<String, Object> root, List<String> path)
      throws IOException {
    String name = path.removeLast();
    if (!(below(root, path).computeIfAbsent(name, _ -> new ArrayList<>()) instanceof List<?> all)) {
      throw invalid("a key is defined twice");
    }
    Map<String, Object> table = newTable();
    ((List<Object>) all).add(table);
    return table;
  }

  private static Map<String, Object> newTable() {
    return new LinkedHashMap<>();
  }

  private void member(Map<String, Object> table, int depth) throws IOException {
    List<String> path = key();
    expect("=");
    take(SPACE);
    String name = path.removeLast();
    if (below(table, path).put(name, value(depth + path.size())) != null) {
      throw invalid("a key is defined twice");
    }
  }

  private List<String> key() throws IOException {
    List<String> path = new ArrayList<>();
    do {
      count(path.size());
      take(SPACE);
      String bare = take(KEY);
      path.add(bare != null ? bare : string("a key"));
      take(SPACE);
    } while (take("."));
    return path;
  }

  private Object value(int depth) throws IOException {
    count(depth);
    if (take("[")) {
      List<Object> elements = new ArrayList<>();
      while (hasNext("]", elements.isEmpty())) {
        elements.add(value(depth + 1));
      }
      return elements;
    }
    if (take("{")) {
      Map<String, Object> table = newTable();
      while (hasNext("}", table.isEmpty())) {
        member(table, depth + 1);
      }
      return table;
    }
    String bare = take(BARE);
    return bare != null ? new BareScalar(bare) : string("a value");
  }

  /** Moves to the next part of an array or inline table, or past its end. */
  private boolean hasNext(String end, boolean isFirst) throws IOException {
    take(BLANK);
    if (!isFirst && !take(",")) {
      expect(end);
      return false;
    }
    take(BLANK);
    return !take(end);
  }

  private String string(String expected) throws IOException {
    String quote = take("\"") ? "\"" : take("'") ? "'" : null;
    if (quote == null) {
      throw invalid("expected " + expected);
    }
    boolean isMultiline = take(quote.repeat(2));
    String end = quote.repeat(isMultiline ? 3 : 1);
    if (isMultiline) {
      take("\n");
    }
    StringBuilder result = new StringBuilder();
    // Quotes just before the closing three belong to the text.
    while ((isMultiline && text.startsWith(quote, position + 3)) || !take(end)) {
      if (position == text.length() || (!isMultiline && text.charAt(position) == '\n')) {
        throw invalid("a string is not closed");
      } else if (quote.equals("'") || text.charAt(position) != '\\') {
        result.append(text.charAt(position++));
      } else if (!isMultiline || take(CONTINUATION) == null) {
        position++;
        result.appendCodePoint(escaped());
      }
    }
    return result.toString();
  }

  private int escaped() throws IOException {
    String number = take(CODE_POINT);
    if (number != null) {
      return Integer.parseInt(number.substring(1), 16);
    }
    int index = position < text.length() ? "btnfre\"\\".indexOf(text.charAt(position++)) : -1;
    if (index < 0) {
      throw invalid("unknown escape sequence");
    }
    return "\b\t\n\f\r\033\"\\".charAt(index);
  }

  private void count(int depth) throws IOException {
    if (++nodes > NODES_MAX || depth > DEPTH_MAX) {
      throw invalid("it is too large or too deep");
    }
  }

  private boolean take(String token) {
    boolean isNext = text.startsWith(token, position);
    position += isNext ? token.length() : 0;
    return isNext;
  }

  private @Nullable String take(Pattern token) {
    Matcher matcher = token.matcher(text).region(position, text.length());
    if (!matcher.lookingAt()) {
      return null;
    }
    position = matcher.end();
    return matcher.group();
  }

  private void expect(String token) throws IOException {
    if (!take(token)) {
      throw invalid("expected " + token);
    }
  }

  private IOException invalid(String reason) {
    long line = 1 + text.chars().limit(position).filter(c -> c == '\n').count();
    return new IOException("line %d: invalid TOML: %s".formatted(line, reason));
  }
}
