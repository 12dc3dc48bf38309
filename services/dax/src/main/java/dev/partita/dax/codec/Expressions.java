package dev.partita.dax.codec;

import dev.partita.dax.cbor.Cbor;
import dev.partita.dax.cbor.CborException;
import dev.partita.dax.cbor.CborReader;
import dev.partita.model.expression.PathElement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Prints the expressions of one request, which clients send as syntax trees, and collects their
 * placeholders. The text is compact, because the backend limits its size.
 */
public final class Expressions {
  static final int PATH = 18;
  private static final int AND = 6;
  private static final int OR = 7;
  private static final int NOT = 8;
  private static final int BETWEEN = 9;
  private static final int IN = 10;
  private static final int VALUE = 17;
  private static final int SET = 19;
  private static final int REMOVE = 22;
  private static final int PLUS = 25;
  private static final int MINUS = 26;

  /** By opcode. */
  private static final List<String> SYMBOLS =
      List.of(
          ("=,<>,<,>=,>,<=, AND , OR ,NOT , BETWEEN , IN ,attribute_exists,attribute_not_exists,"
                  + "attribute_type,begins_with,contains,size,,,SET,ADD,DELETE,REMOVE,"
                  + "if_not_exists,list_append,+,-")
              .split(",", -1));

  /** Four times DynamoDB's limit, which the backend checks. */
  private static final int TEXT_MAX = 16 << 10;

  private final Map<String, String> names = new LinkedHashMap<>();
  private final Map<String, CborReader> values = new LinkedHashMap<>();
  private final Set<String> updated = new HashSet<>();
  private boolean updatesNested;

  /** The values of the expression that is being printed, and their placeholders once used. */
  private List<CborReader> operands = List.of();

  private final Map<Integer, String> placeholders = new HashMap<>();

  static void readVersion(CborReader in) {
    if (in.container(Cbor.ARRAY) < 2 || in.integer() != 1) {
      throw new CborException("an expression has an unknown encoding");
    }
  }

  static DaxException tooLarge() {
    return DaxException.invalid("Expression size has exceeded the maximum allowed size");
  }

  /** Returns a reader at the tree. */
  private CborReader begin(CborReader in) {
    readVersion(in);
    CborReader tree = in.duplicate();
    in.skip();
    operands = Arguments.elements(in);
    placeholders.clear();
    return tree;
  }

  /** Prints a condition, filter or key condition; null for null. */
  public @Nullable String condition(@Nullable CborReader in) {
    if (in == null) {
      return null;
    }
    StringBuilder text = new StringBuilder();
    print(begin(in), OR, text);
    return text.toString();
  }

  /** Prints an update; null for null. */
  public @Nullable String update(@Nullable CborReader in) {
    if (in == null) {
      return null;
    }
    Map<Integer, StringBuilder> sections = new LinkedHashMap<>();
    for (CborReader action : Arguments.elements(begin(in))) {
      int length = action.container(Cbor.ARRAY);
      int opcode = action.smallInteger();
      require(opcode >= SET && opcode <= REMOVE && length == (opcode == REMOVE ? 2 : 3));
      StringBuilder text = sections.computeIfAbsent(opcode, _ -> new StringBuilder());
      text.append(text.isEmpty() ? SYMBOLS.get(opcode) + " " : ",");
      int steps = action.container(Cbor.ARRAY) - 1;
      require(action.integer() == PATH);
      List<PathElement> path = Projection.readSteps(action, steps);
      updated.add(path.getFirst().toString());
      updatesNested |= steps > 1;
      printPath(path, text);
      if (opcode != REMOVE) {
        print(action, OR, text.append(opcode == SET ? '=' : ' '));
      }
    }
    return String.join(" ", sections.values());
  }

  /** The attributes that the printed update changes; null if it changes only a part of one. */
  public @Nullable Set<String> updatedAttributes() {
    return updatesNested ? null : updated;
  }

  /** Prints what the backend must return for a projection; null for null. */
  public @Nullable String projection(@Nullable Projection projection) {
    if (projection == null) {
      return null;
    }
    StringBuilder text = new StringBuilder();
    for (List<PathElement> path : projection.backendPaths()) {
      printPath(path, text.append(text.isEmpty() ? "" : ","));
    }
    return text.toString();
  }

  /** Writes ExpressionAttributeNames and ExpressionAttributeValues, after all expressions. */
  public void writePlaceholders(RequestBody body) {
    if (!names.isEmpty()) {
      body.name("ExpressionAttributeNames").object();
      names.forEach((name, placeholder) -> body.member(placeholder, name));
      body.end();
    }
    if (!values.isEmpty()) {
      body.name("ExpressionAttributeValues").object();
      values.forEach(body::attribute);
      body.end();
    }
  }

  /**
   * Prints a node. The recursion is bounded, because {@link #begin} has skipped the tree.
   *
   * @param parent the enclosing AND, OR or NOT, which decides about parentheses
   */
  private void print(CborReader in, int parent, StringBuilder text) {
    int count = in.container(Cbor.ARRAY) - 1;
    int opcode = in.smallInteger();
    require(count > 0 && opcode >= 0 && opcode < SYMBOLS.size());
    require(opcode < SET || opcode > REMOVE);
    String symbol = SYMBOLS.get(opcode);
    switch (opcode) {
      case PATH -> printPath(Projection.readSteps(in, count), text);
      case VALUE -> {
        require(count == 1);
        text.append(value(in.smallInteger()));
      }
      case NOT -> {
        require(count == 1);
        print(in, NOT, text.append(symbol));
      }
      case AND, OR -> {
        require(count == 2);
        boolean grouped = parent == NOT || (parent == AND && opcode == OR);
        print(in, opcode, text.append(grouped ? "(" : ""));
        print(in, opcode, text.append(symbol));
        text.append(grouped ? ")" : "");
      }
      case BETWEEN -> {
        require(count == 3);
        print(in, NOT, text);
        print(in, NOT, text.append(symbol));
        print(in, NOT, text.append(" AND "));
      }
      case IN -> {
        require(count == 2);
        print(in, NOT, text);
        printList(in, in.container(Cbor.ARRAY), text.append(symbol));
      }
      default -> {
        if (opcode < AND || opcode == PLUS || opcode == MINUS) {
          require(count == 2);
          print(in, NOT, text);
          print(in, NOT, text.append(symbol));
        } else {
          printList(in, count, text.append(symbol));
        }
      }
    }
    if (text.length() > TEXT_MAX) {
      throw tooLarge();
    }
  }

  private void printList(CborReader in, int length, StringBuilder text) {
    text.append('(');
    for (int i = 0; in.hasNext(length, i); i++) {
      print(in, NOT, text.append(i == 0 ? "" : ","));
    }
    text.append(')');
  }

  private void printPath(List<PathElement> path, StringBuilder text) {
    String separator = "";
    for (PathElement step : path) {
      if (step instanceof PathElement.Name(String name)) {
        String next = "#" + Integer.toString(names.size(), Character.MAX_RADIX);
        text.append(separator).append(names.computeIfAbsent(name, _ -> next));
      } else {
        text.append(step);
      }
      separator = ".";
    }
    if (text.length() > TEXT_MAX) {
      throw tooLarge();
    }
  }

  private String value(int index) {
    require(index >= 0 && index < operands.size());
    String next = ":" + Integer.toString(values.size(), Character.MAX_RADIX);
    String placeholder = placeholders.computeIfAbsent(index, _ -> next);
    values.putIfAbsent(placeholder, operands.get(index));
    return placeholder;
  }

  private static void require(boolean holds) {
    if (!holds) {
      throw new CborException("an expression is malformed");
    }
  }
}
