package dev.partita.engine.testcontrol;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which tables behave as on AWS in ways that a single process normally does not. Written as {@code
 * indexes,reads:Orders,seed:7}; see docs/use/testing.md.
 *
 * @param tables the tables that have a habit, or {@link #EVERY_TABLE}
 * @param seed the seed of all random decisions
 */
public record AwsHabits(Map<Habit, Set<String>> tables, long seed) {
  /** No table has a habit. */
  public static final AwsHabits NONE = new AwsHabits(Map.of(), 1);

  private static final String EVERY_TABLE = "*";
  private static final String ALL = "all";
  private static final String SEED = "seed";

  /** Something that AWS does to programs and a laptop does not. */
  public enum Habit {
    /** Global indexes lag behind their table. */
    INDEXES,
    /** Eventually consistent reads may see a past state. */
    READS,
    /** Tables and indexes take some time to become ACTIVE or to disappear. */
    STATUSES,
    /** Batches return some of their parts unprocessed. */
    BATCHES,
    /**
     * New shard iterators return empty pages first, and DescribeStream is throttled. It is not part
     * of {@code all}, whose meaning existing test suites and older nodes rely on.
     */
    STREAMS;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public AwsHabits {
    tables = Map.copyOf(tables);
  }

  /**
   * Reads what {@link #toString} writes, and {@code true}, {@code false} and the empty text.
   *
   * @throws IllegalArgumentException whose message names the wrong word
   */
  public static AwsHabits parse(String text) {
    Map<Habit, Set<String>> tables = new EnumMap<>(Habit.class);
    long seed = NONE.seed;
    boolean isNone = text.isBlank() || text.strip().equalsIgnoreCase("false");
    for (String word : isNone ? List.<String>of() : Arrays.asList(text.split(",", -1))) {
      int colon = word.indexOf(':');
      String name = (colon < 0 ? word : word.substring(0, colon)).strip().toLowerCase(Locale.ROOT);
      String table = colon < 0 ? EVERY_TABLE : word.substring(colon + 1).strip();
      if (name.equals(SEED)) {
        seed = seed(table);
      } else {
        habits(name)
            .forEach(habit -> tables.computeIfAbsent(habit, _ -> new TreeSet<>()).add(table));
      }
    }
    if (tables.isEmpty() && !isNone) {
      // A seed alone.
      habits(ALL).forEach(habit -> tables.put(habit, Set.of(EVERY_TABLE)));
    }
    return new AwsHabits(tables, seed);
  }

  private static long seed(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("seed needs a whole number, as in seed:7", e);
    }
  }

  private static List<Habit> habits(String word) {
    if (word.equals(ALL) || word.equals("true")) {
      return List.of(Habit.INDEXES, Habit.READS, Habit.STATUSES, Habit.BATCHES);
    }
    for (Habit habit : Habit.values()) {
      if (habit.word().equals(word)) {
        return List.of(habit);
      }
    }
    throw new IllegalArgumentException(
        "'" + word + "' is none of indexes, reads, statuses, batches, streams, all and seed:N");
  }

  /** Whether a table has a habit. */
  boolean has(Habit habit, String tableName) {
    Set<String> having = tables.get(habit);
    return having != null && (having.contains(EVERY_TABLE) || having.contains(tableName));
  }

  /** Whether any table has a habit. */
  boolean has(Habit habit) {
    return tables.containsKey(habit);
  }

  /** As {@link #parse} reads it. */
  @Override
  public String toString() {
    List<String> words = new ArrayList<>();
    for (Habit habit : Habit.values()) {
      for (String table : tables.getOrDefault(habit, Set.of())) {
        words.add(table.equals(EVERY_TABLE) ? habit.word() : habit.word() + ":" + table);
      }
    }
    if (!tables.isEmpty() && seed != NONE.seed) {
      words.add(SEED + ":" + seed);
    }
    return words.isEmpty() ? "false" : String.join(",", words);
  }
}
