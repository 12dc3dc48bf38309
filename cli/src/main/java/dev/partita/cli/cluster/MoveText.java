package dev.partita.cli.cluster;

import dev.partita.cli.text.Columns;
import dev.partita.cli.text.Printable;
import dev.partita.server.admin.response.Activity;
import dev.partita.server.admin.response.Move;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Formats moves and the balancer's state for a terminal. */
final class MoveText {
  private static final List<String> UNITS = List.of("kB", "MB", "GB", "TB");

  private MoveText() {}

  /** A line for each move; empty if there is none. */
  static String table(List<Move> moves) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("moving", "partition", "from group", "to group", "phase", "copied"));
    for (Move move : moves) {
      String index = move.indexName();
      rows.add(
          List.of(
              Printable.line(move.tableName() + (index == null ? "" : "/" + index)),
              String.valueOf(move.partition()),
              String.valueOf(move.source()),
              String.valueOf(move.target()),
              word(move.phase()),
              progress(move)));
    }
    return moves.isEmpty() ? "" : Columns.of(rows, Set.of());
  }

  /** A constant of the admin API in lower case. */
  static String word(@Nullable String constant) {
    return Printable.line(String.valueOf(constant).toLowerCase(Locale.ROOT).replace('_', ' '));
  }

  /** The partition may grow during the copy, so the total is at least what was copied. */
  static String progress(Move move) {
    return progress(move.bytesCopied(), Math.max(move.bytesCopied(), move.bytesTotal()));
  }

  static String progress(long copied, long total) {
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
  static String balancer(Activity activity) {
    String detail =
        "PAUSED".equals(activity.balancer())
            ? "until partita cluster balance --resume"
            : Objects.requireNonNullElse(activity.balancerDetail(), "");
    return "balancer: "
        + word(activity.balancer())
        + (detail.isEmpty() ? "" : " (" + Printable.line(detail) + ")");
  }
}
