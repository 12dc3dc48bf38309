package dev.partita.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.Clock;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressLineTest implements Clock {
  private long seconds;

  @Override
  public long wallMillis() {
    return seconds * 1_000;
  }

  @Override
  public long monotonicNanos() {
    return seconds * 1_000_000_000;
  }

  @Test
  void estimatesFromThisRunAndReportsStalls() {
    StringWriter text = new StringWriter();
    ProgressLine progress = new ProgressLine(new PrintWriter(text), false, this);
    progress.show(500, 1_000, "items");
    seconds = 10;
    progress.show(600, 1_000, "items");
    seconds = 70;
    progress.show(600, 1_000, "items");
    assertEquals(
        List.of(
            "600 of 1,000 items, about 40 s left",
            "600 of 1,000 items, no progress for 60 s; see the server's log"),
        text.toString().lines().toList());
  }
}
