package dev.partita.migrate.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each reading steps the wall clock by an hour, and the monotonic clock by a minute. */
class ExportCopyTest implements Clock {
  @TempDir private Path directory;
  private long hours;
  private long minutes;
  private long crashMinute = -1;

  @Override
  public long wallMillis() {
    return TimeUnit.HOURS.toMillis(++hours);
  }

  @Override
  public long monotonicNanos() {
    if (++minutes == crashMinute) {
      throw new IllegalStateException("crash");
    }
    return TimeUnit.MINUTES.toNanos(minutes);
  }

  private ExportCopy open() {
    return new ExportCopy(/* source= */ null, ExportLocation.parse("s3://lake"), directory, this);
  }

  @Test
  void stepsOfTheWallClockDoNotShortenTheWait() throws Exception {
    open().create();
    crashMinute = 2;
    assertThrows(IllegalStateException.class, () -> open().awaitOverlap());

    long resumed = minutes + 1;
    ExportJob job = open().awaitOverlap();
    assertTrue(minutes - resumed >= 2, "waited until minute " + minutes);

    long due = minutes;
    assertEquals(job, open().awaitOverlap());
    assertEquals(due, minutes, "a completed wait is not repeated");
  }
}
