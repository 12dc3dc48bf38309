package dev.partita.replication.ratis.integrity;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.storage.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuarantineTest {
  @TempDir Path directory;

  @Test
  void preservedFilesOutlastTheRotationAndTheGroup() throws IOException {
    Path quarantine = directory.resolve("quarantine");
    Path store = Files.createDirectory(directory.resolve("store"));
    Path log = directory.resolve("missing log");
    Files.writeString(store.resolve("data"), "only copy");

    for (int round = 0; round < 3; round++) {
      Quarantine.preserve(quarantine, target -> Quarantine.link(store, target), log, "diverged");
      Quarantine.keep(quarantine, store, log, "damaged");
    }
    assertEquals(
        Set.of("preserved-1", "preserved-2", "preserved-3", "2", "3"),
        Set.copyOf(Directories.names(quarantine)));

    Quarantine.deleteUnpreserved(quarantine);
    assertEquals(3, Directories.names(quarantine).size());
    assertEquals("only copy", Files.readString(quarantine.resolve("preserved-1/store/data")));
  }

  @Test
  void onlyPreservedFilesAreListed(@TempDir Path data) throws IOException {
    assertEquals(List.of(), Quarantine.allPreserved(data));
    Path preserved = Files.createDirectories(data.resolve("quarantine/7/preserved-2"));
    Files.createDirectories(data.resolve("quarantine/7/1"));
    Files.createFile(data.resolve("quarantine/notes"));
    assertEquals(List.of(preserved), Quarantine.allPreserved(data));
  }
}
