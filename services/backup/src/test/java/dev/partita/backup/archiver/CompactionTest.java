package dev.partita.backup.archiver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.partita.backup.archive.Run;
import dev.partita.backup.archive.Timeline;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CompactionTest {
  private Timeline timeline = Timeline.from(0).with(new Timeline.Base(0, 0, List.of()));
  private long time;

  private void append(long bytes) {
    time++;
    timeline = timeline.with(new Run("run" + time, 1, 1, bytes, time, time), List.of());
  }

  private void compact() {
    for (List<Run> runs = Compaction.pick(timeline, List.of());
        !runs.isEmpty();
        runs = Compaction.pick(timeline, List.of())) {
      long first = runs.stream().mapToLong(Run::minTime).min().orElseThrow();
      long last = runs.stream().mapToLong(Run::maxTime).max().orElseThrow();
      timeline =
          timeline.with(new Run(first + "-" + last, 1, 1, Run.totalBytes(runs), first, last), runs);
    }
  }

  @Test
  void uploadsWaitBeforeARestoreWouldOpenTooManyRuns() {
    while (!Compaction.isBehind(timeline)) {
      append(12 << 20);
    }
    assertEquals(64, timeline.changes().size());
    compact();
    assertFalse(Compaction.isBehind(timeline));
  }

  @Test
  void uploadsNeverWaitForACompactionThatHasNothingToDo() {
    Random random = new Random(1);
    for (int base = 0; base < 100; base++) {
      for (int run = 0; run < 60; run++) {
        append(1L << random.nextInt(10, 34));
        compact();
        assertFalse(Compaction.isBehind(timeline));
      }
      timeline = timeline.with(new Timeline.Base(time, time, List.of()));
    }
  }
}
