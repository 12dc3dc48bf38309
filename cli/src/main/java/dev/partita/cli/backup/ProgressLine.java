package dev.partita.cli.backup;

import dev.partita.base.Clock;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Shows progress and the time left: in place on a terminal, otherwise a line every five seconds.
 */
final class ProgressLine {
  private static final String CLEAR = "\r\u001b[K";
  private static final long STALLED_SECONDS = 60;
  private final PrintWriter err;
  private final boolean terminal;
  private final Clock clock;
  private long firstDone = -1;
  private long lastDone = -1;
  private long firstSecond;
  private long movedSecond;
  private long shownSecond;

  ProgressLine(PrintWriter err, boolean terminal, Clock clock) {
    this.err = err;
    this.terminal = terminal;
    this.clock = clock;
  }

  /** Work that was done before the first call does not count for the rate. */
  void show(long done, long total, String unit) {
    long now = TimeUnit.NANOSECONDS.toSeconds(clock.monotonicNanos());
    if (firstDone < 0) {
      firstDone = done;
      firstSecond = now;
      shownSecond = now;
    }
    if (done != lastDone) {
      lastDone = done;
      movedSecond = now;
    }
    if (now - shownSecond < (terminal ? 1 : 5)) {
      return;
    }
    shownSecond = now;
    String line = String.format(Locale.ROOT, "%,d of %,d %s", done, Math.max(done, total), unit);
    if (now - movedSecond >= STALLED_SECONDS) {
      line += ", no progress for " + (now - movedSecond) + " s; see the server's log";
    } else if (done > firstDone && done < total) {
      long left = Math.round((double) (total - done) * (now - firstSecond) / (done - firstDone));
      line += ", about " + (left < 120 ? left + " s" : left / 60 + " min") + " left";
    }
    err.print(terminal ? CLEAR + line : line + "\n");
    err.flush();
  }

  void clear() {
    if (terminal) {
      err.print(CLEAR);
      err.flush();
    }
  }
}
