package dev.partita.cli.cluster;

import static dev.partita.cli.cluster.ClusterStatus.number;

import dev.partita.cli.text.Columns;
import dev.partita.cli.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Formats moves and the balancer's state for a terminal. */
final class MoveText {
  private static final List<String> UNITS = List.of("kB", "MB", "GB", "TB");

  private MoveText() {}

  /** A line for each move; empty if there is none. */
  static String table(List<Map<?, ?>> moves) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("moving", "partition", "from group", "to group", "phase", "copied"));
    for (Map<?, ?> move : moves) {
      Object index = move.get("IndexName");
      rows.add(
          List.of(
              Printable.line(move.get("TableName") + (index == null ? "" : "/" + index)),
              String.valueOf(number(move.get("Partition"))),
              String.valueOf(number(move.get("Source"))),
              String.valueOf(number(move.get("Target"))),
              word(move.get("Phase")),
              progress(move)));
    }
    return moves.isEmpty() ? "" : Columns.of(rows, Set.of());
  }

  /** A constant of the admin API in lower case. */
  static String word(@Nullable Object constant) {
    return Printable.line(String.valueOf(constant).toLowerCase(Locale.ROOT).replace('_', ' '));
  }

  /** The partition may grow during the copy, so the total is at least what was copied. */
  static String progress(Map<?, ?> move) {
    long copied = number(move.get("BytesCopied"));
    long total = Math.max(copied, number(move.get("BytesTotal")));
    return total == 0
        ? size(0)
        : "%s of %s (%s%%)".formatted(size(copied), size(total), 100 * copied / total);
  }

  static String size(long bytes) {
    double scaled = (double) bytes;
    int unit = -1;
    while (scaled >= 1_000 && unit < UNITS.size() - 1) {
      scaled /= 1_000;
      unit++;
    }
    return unit < 0 ? bytes + " B" : String.format(Locale.ROOT, "%.1f %s", scaled, UNITS.get(unit));
  }

  /** A line about the balancer, from a response that has its state. */
  static String balancer(Map<String, Object> response) {
    Object state = response.get("Balancer");
    Object detail =
        "PAUSED".equals(state)
            ? "until partita cluster balance --resume"
            : response.getOrDefault("BalancerDetail", "");
    return "balancer: "
        + word(state)
        + (detail.equals("") ? "" : " (" + Printable.line(detail.toString()) + ")");
  }
}
