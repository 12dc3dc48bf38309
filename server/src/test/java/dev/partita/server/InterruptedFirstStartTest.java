package dev.partita.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.Clock;
import dev.partita.base.RandomSource;
import dev.partita.engine.group.ChangeListener;
import dev.partita.storage.DataDirectory;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first start creates the data groups concurrently, so a crash may leave any of them out. */
class InterruptedFirstStartTest {
  @TempDir Path path;

  @ParameterizedTest
  @CsvSource({"1, false", "2, true", "3, false"})
  void theNextStartCreatesTheMissingStore(int missing, boolean hasDirectory) throws Exception {
    start();
    try (DataDirectory directory = DataDirectory.open(path)) {
      directory.removeGroup(missing);
      if (hasDirectory) {
        directory.groupDirectory(missing);
      }
    }
    start();
  }

  private void start() throws Exception {
    NodeConfiguration configuration =
        NodeConfiguration.builder()
            .dataDirectory(path)
            .memoryBytes(NodeConfiguration.MEMORY_BYTES_MIN)
            .replicationGroups(3)
            .build();
    NodeBasics basics = NodeBasics.of(configuration, Clock.SYSTEM, RandomSource.SYSTEM);
    try (var _ = basics.scheduler();
        DataDirectory directory = DataDirectory.open(path);
        DataGroups groups = new DataGroups(basics, directory, null, ChangeListener.NONE)) {
      assertEquals(3, groups.groups().all().size());
      assertEquals(List.of(0, 1, 2, 3), directory.replicationGroupIds());
    }
  }
}
