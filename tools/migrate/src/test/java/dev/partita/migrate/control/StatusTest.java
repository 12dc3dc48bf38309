package dev.partita.migrate.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.lock.LockedFile;
import dev.partita.migrate.state.MigrationState;
import dev.partita.migrate.state.Pace;
import dev.partita.migrate.state.Selection;
import dev.partita.migrate.state.Side;
import dev.partita.migrate.state.StateDirectory;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatusTest {
  private static final Side SIDE = new Side("http://127.0.0.1:1", "", "", "", "", "");
  private static final MigrationState LIVE =
      new MigrationState(
          SIDE, SIDE, Pace.DEFAULT, Selection.LIVE, List.of(), false, false, List.of());

  private static Status status(boolean isCopied, Long lagMillis, Long spoolLagMillis) {
    TableStatus table =
        new TableStatus("a", "a", isCopied, 1, 1, 0, null, lagMillis, spoolLagMillis, 0, 0, "", "");
    return Status.of(LIVE, List.of(table), "", 0);
  }

  @Test
  void onlyAKnownAndShortLagIsHealthy() {
    assertEquals("following", status(true, 1_000L, 1_000L).state());
    assertEquals("copying", status(false, null, 1_000L).state());
    assertEquals("lagging", status(true, 16_000L, 1_000L).state());
    assertEquals(3, status(false, null, 16_000L).exitCode());
    assertEquals(3, status(true, null, null).exitCode());
  }

  @Test
  void aProcessThatHangsOrHasEndedIsNotHealthy(@TempDir Path root) throws Exception {
    StateDirectory directory = new StateDirectory(root);
    Status.file(directory).write(status(true, 0L, 0L));
    try (LockedFile _ = directory.tryLock(StateDirectory.Lock.RUN)) {
      assertEquals("following", Status.read(directory, LIVE, 1_000).state());
      assertEquals("unresponsive", Status.read(directory, LIVE, 60_000).state());
    }
    assertEquals("stopped", Status.read(directory, LIVE, 1_000).state());
  }
}
