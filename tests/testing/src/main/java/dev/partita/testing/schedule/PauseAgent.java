package dev.partita.testing.schedule;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Inserts pause points into Ratis and Partita's replication. If its argument names a file, it
 * covers every {@link PauseArea} and pauses threads at random whenever that file exists, with the
 * seed that the file contains.
 */
public final class PauseAgent {
  private static final int POLL_MILLIS = 50;

  /** Outlasts an election with the default timeout. */
  private static final int PAUSE_MILLIS_MAX = 4_000;

  private PauseAgent() {}

  /** Called by the JVM. */
  public static void premain(@Nullable String seedFile, Instrumentation instrumentation) {
    if (seedFile == null || seedFile.isEmpty()) {
      Agents.install(instrumentation, PauseArea.REPLICATION::contains, PauseInstrumentation::new);
      return;
    }
    // Loads the enum first, because the transformer needs it for every class that loads.
    List<PauseArea> engine = List.of(PauseArea.GROUP, PauseArea.PIPELINE, PauseArea.PAGE_CACHE);
    Agents.install(instrumentation, PauseInstrumentation::covers, PauseInstrumentation::new);
    for (List<PauseArea> areas : List.of(List.of(PauseArea.REPLICATION), engine)) {
      Thread.ofPlatform().daemon().name("pauses").start(() -> watch(Path.of(seedFile), areas));
    }
  }

  private static void watch(Path seedFile, List<PauseArea> areas) {
    try {
      while (true) {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        try {
          RandomGenerator random = new SplittableRandom(Long.parseLong(Files.readString(seedFile)));
          for (int turn = 0; Files.exists(seedFile); turn++) {
            pauseOnce(areas.get(turn % areas.size()), random, seedFile);
          }
        } catch (NoSuchFileException healed) {
          // No pauses are wanted now.
        }
      }
    } catch (IOException | InterruptedException failed) {
      throw new IllegalStateException(failed);
    }
  }

  private static void pauseOnce(PauseArea area, RandomGenerator random, Path seedFile)
      throws InterruptedException {
    Map<PausePoint, Pause> pauses = new LinkedHashMap<>();
    PausePoints.draw(area, random).forEach(point -> pauses.put(point, Pause.at(point::equals, 1)));
    int millis = 1 + random.nextInt(PAUSE_MILLIS_MAX >> random.nextInt(6));
    for (; millis > 0 && Files.exists(seedFile); millis -= POLL_MILLIS) {
      TimeUnit.MILLISECONDS.sleep(Math.min(millis, POLL_MILLIS));
    }
    pauses.forEach((point, pause) -> {
      pause.close();
      if (pause.isReached()) {
        System.out.println(area.reportPrefix() + point);
      }
    });
  }
}
