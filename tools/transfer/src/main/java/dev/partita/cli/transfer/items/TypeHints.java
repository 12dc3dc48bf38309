package dev.partita.cli.transfer.items;

import dev.partita.cli.transfer.items.JsonScanner.SyntaxException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Watches the CSV columns that are strings only by default, and suggests types if some have JSON.
 */
final class TypeHints {
  /** With a leading zero or a plus, it is more likely a postal code or a telephone number. */
  private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][0-9]*+)(\\.[0-9]++)?");

  private static final Set<ValueType> SCALARS = Set.of(ValueType.S, ValueType.N, ValueType.BOOL);

  private final Map<String, Set<ValueType>> columns = new LinkedHashMap<>();

  void add(String column, String cell) throws IOException {
    columns.computeIfAbsent(column, _ -> EnumSet.noneOf(ValueType.class)).add(guess(cell.strip()));
  }

  private static ValueType guess(String cell) throws IOException {
    boolean braces = cell.startsWith("{") && cell.endsWith("}");
    if (!braces && !(cell.startsWith("[") && cell.endsWith("]"))) {
      if (cell.equals("true") || cell.equals("false")) {
        return ValueType.BOOL;
      }
      return NUMBER.matcher(cell).matches() ? ValueType.N : ValueType.S;
    }
    try {
      ValueType mark = PlainJson.markOf(CsvCells.parse(cell));
      return mark != null ? mark : braces ? ValueType.M : ValueType.L;
    } catch (SyntaxException _) {
      return braces ? guessSet(cell) : ValueType.S;
    }
  }

  private static ValueType guessSet(String cell) throws IOException {
    try {
      CsvCells.value(cell, ValueType.SS);
      return cell.contains("\"") ? ValueType.SS : ValueType.NS;
    } catch (SyntaxException _) {
      return ValueType.S;
    }
  }

  /** The note for the user; empty if no cell had JSON. */
  Optional<String> note() {
    List<String> json = new ArrayList<>();
    List<String> types = new ArrayList<>();
    columns.forEach((column, seen) -> {
      if (!SCALARS.containsAll(seen)) {
        json.add(column);
      }
      if (seen.size() == 1 && !seen.contains(ValueType.S)) {
        types.add(column + "=" + seen.iterator().next());
      }
    });
    if (json.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "warning: the columns %s contain JSON, which was read as strings%s"
            .formatted(
                String.join(", ", json),
                types.isEmpty()
                    ? ""
                    : "; for other types, import again with --types " + String.join(",", types)));
  }
}
