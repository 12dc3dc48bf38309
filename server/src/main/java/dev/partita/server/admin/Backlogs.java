package dev.partita.server.admin;

import dev.partita.server.admin.response.Backlog;
import dev.partita.server.admin.response.NodeStatus;
import dev.partita.server.health.ClusterVerdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Summarizes the changes that are not yet archived, delivered or replicated. Thread-safe. */
final class Backlogs {
  /** The threshold of the alerts on the same ages in {@code deploy/prometheus/alerts.yml}. */
  private static final long STALLED_MILLIS = 60_000;

  private static final long MILLIS_PER_SECOND = 1_000;

  enum Kind {
    ARCHIVE("check the object store and the setting object-store on every node"),
    KINESIS("check the Kinesis streams and their capacity"),
    REPLICATION("see 'partita regions status'");

    private final String remedy;

    Kind(String remedy) {
      this.remedy = remedy;
    }

    String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Map<Kind, Supplier<Map<String, Long>>> sources = new ConcurrentSkipListMap<>();

  /** {@code agesMillis} is by the name of each table that this node owns, and must not block. */
  void add(Kind kind, Supplier<Map<String, Long>> agesMillis) {
    sources.put(kind, agesMillis);
  }

  /** One for each kind that the tables of this node use; null if there are none. */
  @Nullable List<Backlog> here() {
    List<Backlog> backlogs = new ArrayList<>();
    sources.forEach((kind, source) -> {
      String text = kind.text();
      source.get().entrySet().stream()
          .map(age ->
              new Backlog(
                  text, age.getValue(), age.getKey(), age.getValue() > STALLED_MILLIS ? 1 : 0))
          .reduce(Backlogs::merge)
          .ifPresent(backlogs::add);
    });
    return backlogs.isEmpty() ? null : backlogs;
  }

  /** The same for a cluster, in which each table has one owner. */
  static @Nullable List<Backlog> of(Collection<NodeStatus> nodes) {
    Map<String, Backlog> byKind = new TreeMap<>();
    nodes.stream()
        .map(NodeStatus::backlogs)
        .filter(Objects::nonNull)
        .flatMap(List::stream)
        .forEach(backlog -> byKind.merge(backlog.kind(), backlog, Backlogs::merge));
    return byKind.isEmpty() ? null : List.copyOf(byKind.values());
  }

  private static Backlog merge(Backlog one, Backlog other) {
    Backlog oldest = other.ageMillis() > one.ageMillis() ? other : one;
    return new Backlog(
        oldest.kind(),
        oldest.ageMillis(),
        oldest.tableName(),
        one.stalledTables() + other.stalledTables());
  }

  /** A line for each kind with stalled tables. */
  static List<String> problems(@Nullable List<Backlog> backlogs) {
    return stalled(backlogs).stream()
        .map(backlog ->
            "%s backlog: %d %s stalled; %s is %d s behind"
                .formatted(
                    backlog.kind(),
                    backlog.stalledTables(),
                    backlog.stalledTables() == 1 ? "table is" : "tables are",
                    backlog.tableName(),
                    backlog.ageMillis() / MILLIS_PER_SECOND))
        .toList();
  }

  /** Adds no problems. Other faults keep their next step, since they may be the cause. */
  static ClusterVerdict judge(ClusterVerdict verdict, @Nullable List<Backlog> backlogs) {
    List<String> remedies = stalled(backlogs).stream().map(Backlogs::remedy).toList();
    if (remedies.isEmpty() || !verdict.verdict().equals("healthy")) {
      return verdict;
    }
    return new ClusterVerdict(
        "degraded",
        verdict.problems(),
        String.join("; ", remedies)
            + ". To restart nodes meanwhile, check with --ignore-backlogs. Besides that: "
            + verdict.nextStep());
  }

  private static List<Backlog> stalled(@Nullable List<Backlog> backlogs) {
    return backlogs == null
        ? List.of()
        : backlogs.stream().filter(backlog -> backlog.stalledTables() > 0).toList();
  }

  /** A newer node may report other kinds. */
  private static String remedy(Backlog backlog) {
    for (Kind kind : Kind.values()) {
      if (kind.text().equals(backlog.kind())) {
        return kind.remedy;
      }
    }
    return "read the logs of the nodes";
  }
}
