package dev.partita.inspect.suite;

import dev.partita.inspect.traffic.AccessPattern;
import dev.partita.inspect.traffic.Shape;
import dev.partita.inspect.traffic.TableUse;
import dev.partita.inspect.traffic.Traffic;
import dev.partita.inspect.trial.StoredTables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The traffic of all accounts of a server, including those that were dropped or reset. Thread-safe.
 */
public final class Suite {
  private static final long BYTES_MAX = 8 << 20;
  private static final int HEAP_SHARE = 32;

  private final long bytesMax;
  private final Set<Member> members = new LinkedHashSet<>();
  private TableLabels labels = new TableLabels();
  private Traffic ended = Traffic.NONE;

  /** One account. */
  public interface Member {
    /** What it has seen so far. */
    Traffic traffic();

    /** Forgets its requests. */
    void clear();

    /** The schema of a table; null if it has no such table. */
    @Nullable TableUse describe(String table);

    /** Null if it has no such table. */
    StoredTables.@Nullable Items items(String table);
  }

  /** Its merged traffic, and the tables that are left of it. */
  public record Snapshot(Traffic traffic, StoredTables tables) {}

  /** A suite in a process with this heap. */
  public Suite(long heapBytes) {
    this.bytesMax = Math.min(BYTES_MAX, heapBytes / HEAP_SHARE);
  }

  /** Includes an account from now on. */
  public synchronized void join(Member member) {
    members.add(member);
  }

  /** Keeps the traffic of an account that ends. */
  public synchronized void leave(Member member) {
    if (members.remove(member)) {
      Traffic traffic = member.traffic();
      Traffic both = ended.plus(labelled(traffic, new HashMap<>()));
      long bytes =
          both.patterns().stream().mapToLong(AccessPattern::bytes).sum()
              + both.tables().stream().mapToLong(TableUse::bytes).sum();
      ended =
          bytes <= bytesMax
              ? both
              : ended.plus(
                  new Traffic(List.of(), List.of(), traffic.untracked() + traffic.requests()));
    }
  }

  /** Whether accounts besides {@code member} have had requests. */
  public synchronized boolean hasOthers(Member member) {
    return ended.requests() > 0
        || members.stream()
            .anyMatch(other -> !other.equals(member) && other.traffic().requests() > 0);
  }

  /** Makes all accounts forget their requests. */
  public synchronized void clear() {
    members.forEach(Member::clear);
    ended = Traffic.NONE;
    labels = new TableLabels();
  }

  /**
   * Merges everything so far.
   *
   * @param own the traffic of {@code caller}, which in a cluster is that of all nodes
   */
  public synchronized Snapshot snapshot(Member caller, Traffic own) {
    Traffic all = ended;
    Map<List<String>, Member> users = new HashMap<>();
    for (Member member : members) {
      Map<String, String> byName = new HashMap<>();
      all = all.plus(labelled(member.equals(caller) ? own : member.traffic(), byName));
      byName.forEach((name, label) -> users.putIfAbsent(List.of(label, name), member));
    }
    return new Snapshot(
        all, (label, name) -> items(users.getOrDefault(List.of(label, name), caller), label, name));
  }

  /** The caller stands in for dropped accounts: they are usually forks of the default account. */
  private synchronized StoredTables.@Nullable Items items(
      Member member, String label, String name) {
    TableUse table = members.contains(member) ? member.describe(name) : null;
    return table != null && label.equals(labels.of(table)) ? member.items(name) : null;
  }

  private Traffic labelled(Traffic traffic, Map<String, String> byName) {
    List<TableUse> tables = new ArrayList<>();
    long untracked = traffic.untracked();
    for (TableUse table : traffic.tables()) {
      String label = labels.of(table);
      if (label == null) {
        untracked++;
      } else {
        byName.put(table.name(), label);
        tables.add(table.as(label));
      }
    }
    List<AccessPattern> patterns =
        traffic.patterns().stream().map(each -> labelled(each, byName)).toList();
    return Traffic.NONE.plus(new Traffic(patterns, tables, untracked));
  }

  /** Statements and transactions also name their tables in their text. */
  private static AccessPattern labelled(AccessPattern pattern, Map<String, String> byName) {
    Shape shape = pattern.shape();
    Set<String> names = new TreeSet<>();
    String text = shape.text();
    for (String name : shape.table().split(", ", -1)) {
      String label = byName.getOrDefault(name, TableLabels.stem(name));
      names.add(label);
      if (!label.equals(name)) {
        text =
            text.replaceAll(
                "(?<![\\w.-])" + Pattern.quote(name) + "(?![\\w-])",
                Matcher.quoteReplacement(label));
      }
    }
    return pattern.as(new Shape(shape.operation(), String.join(", ", names), shape.index(), text));
  }
}
