package dev.partita.conformance.nemesis;

import dev.partita.conformance.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients use all nodes of a cluster while these fail in every way that {@link Faults} knows.
 * {@code -Dpartita.nemesis.seconds} sets the length.
 */
@Tag("slow")
class NemesisTest {
  private static final Duration LENGTH =
      Duration.ofSeconds(Integer.getInteger("partita.nemesis.seconds", 120));

  /** The names of the only faults, with commas between them; all if it is empty. */
  private static final String FAULTS = System.getProperty("partita.nemesis.faults", "");

  private final long seed = Seeds.ofCommit("NemesisTest");

  @Test
  void aClusterKeepsItsPromises(@TempDir Path directory) throws Exception {
    run(NemesisSettings.DEFAULTS, directory);
  }

  @Test
  @Tag("long")
  void soDoesOneWithRandomSettings(@TempDir Path directory) throws Exception {
    run(NemesisSettings.draw(seed), directory);
  }

  private void run(NemesisSettings settings, Path directory) throws Exception {
    new NemesisRun(seed, LENGTH, directory, settings, /* defect= */ null)
        .run(NemesisTest::isWanted);
  }

  static boolean isWanted(String fault) {
    return FAULTS.isEmpty() || List.of(FAULTS.split(",")).contains(fault);
  }
}
