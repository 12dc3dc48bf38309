package dev.partita.migrate.verify;

import dev.partita.client.JsonTree;
import dev.partita.migrate.item.Change;
import dev.partita.migrate.state.StateDirectory;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Counts the differences of one table and writes them as JSON lines. */
public final class Differences {
  private static final int LISTED_MAX = 20;

  private final String table;
  private final Writer file;
  private final Path replaced;
  private final Map<State, Long> counts = new EnumMap<>(State.class);
  private final List<String> listed = new ArrayList<>();
  private boolean isBehind;

  /** What is known about a key that differed. */
  enum State {
    DIVERGED,
    LAGGING,
    REPAIRED
  }

  /**
   * Differences of this table, appended to {@code file}. Repairs back up items in {@code replaced}.
   */
  public Differences(String table, Writer file, Path replaced) {
    this.replaced = replaced;
    this.table = table;
    this.file = file;
  }

  /** Adds a key; {@code kind} is missing, surplus or changed. */
  void add(State state, String kind, byte[] key) throws IOException {
    counts.merge(state, 1L, Long::sum);
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("Table", table);
    line.put("State", text(state));
    line.put("Kind", kind);
    line.put("Key", JsonTree.parse(key));
    file.write(new JsonTree(line).json() + "\n");
    if (listed.size() < LISTED_MAX) {
      listed.add("  %s, %s: %s".formatted(text(state), kind, JsonTree.parse(key).json()));
    }
  }

  /** Notes that a key was left undecided because the replay did not catch up. */
  void markBehind() {
    isBehind = true;
  }

  /** Stores the target's items before a repair overwrites or deletes them. */
  synchronized void backUp(List<Change> items) throws IOException {
    StringBuilder lines = new StringBuilder();
    for (Change item : items) {
      if (!item.isDeleted()) {
        lines.append(
            "{\"Table\":%s,\"Item\":%s}"
                .formatted(new JsonTree(table).json(), JsonTree.parse(item.item()).json()));
        lines.append('\n');
      }
    }
    try {
      if (!lines.isEmpty()) {
        Files.writeString(
            replaced,
            lines,
            StandardOpenOption.CREATE,
            StandardOpenOption.APPEND,
            StandardOpenOption.DSYNC);
      }
    } catch (IOException failed) {
      throw StateDirectory.writeFailure(replaced, failed);
    }
  }

  /** The worst state of a key. */
  public Verdict verdict() {
    if (counts.containsKey(State.DIVERGED)) {
      return Verdict.DIVERGED;
    }
    if (isBehind) {
      return Verdict.BEHIND;
    }
    return counts.containsKey(State.LAGGING) ? Verdict.LAGGING : Verdict.IDENTICAL;
  }

  /** The counts, each preceded by a comma; empty without differences. */
  public String summary() {
    return counts.entrySet().stream()
        .map(count -> ", " + count.getValue() + " " + text(count.getKey()))
        .collect(Collectors.joining());
  }

  /** The first keys, one line each. */
  public List<String> listed() {
    return List.copyOf(listed);
  }

  private static String text(State state) {
    return state.name().toLowerCase(Locale.ROOT);
  }
}
