package dev.partita.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.storage.DamagedFileException;
import dev.partita.storage.Directories;
import dev.partita.storage.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ids tell files apart where names do not. */
class CheckpointFilesTest {
  @TempDir Path directory;

  /** Writes an item to a store, and returns a checkpoint of it. */
  private Path checkpoint(Path store, String value) {
    Path target = directory.resolve("checkpoint-" + value);
    try (OpenedStore opened = new OpenedStore(store, Durability.LOGGED)) {
      opened.put("key", value);
      opened.store.checkpoint(target);
    }
    return target;
  }

  private static List<String> dataFiles(Path checkpoint) throws IOException {
    return Directories.names(checkpoint).stream().filter(CheckpointFiles::isDataFile).toList();
  }

  private Path copy(Path checkpoint, String name) throws IOException {
    Path copy = Files.createDirectory(directory.resolve(name));
    for (String file : Directories.names(checkpoint)) {
      Files.copy(checkpoint.resolve(file), copy.resolve(file));
    }
    return copy;
  }

  @Test
  void copiesOfAStoreShareOnlyTheIdsOfFilesThatTheyBeganWith() throws IOException {
    Path origin = checkpoint(directory.resolve("store"), "0");
    Map<String, String> shared = CheckpointFiles.ids(origin);
    assertEquals(Set.copyOf(dataFiles(origin)), shared.keySet());
    Map<String, String> one = CheckpointFiles.ids(checkpoint(copy(origin, "one"), "1"));
    Map<String, String> two = CheckpointFiles.ids(checkpoint(copy(origin, "two"), "2"));
    assertEquals(one.keySet(), two.keySet(), "both use the same names");
    assertTrue(one.size() > shared.size() && one.entrySet().containsAll(shared.entrySet()));
    Set<String> added = new HashSet<>(one.keySet());
    added.removeAll(shared.keySet());
    added.forEach(name -> assertNotEquals(one.get(name), two.get(name), name));
  }

  @Test
  void idsFollowCompactions() throws IOException {
    Map<String, byte[]> contents = new HashMap<>();
    for (int round = 0; round < 12; round++) {
      Path checkpoint = checkpoint(directory.resolve("store"), "value" + round);
      Map<String, String> ids = CheckpointFiles.ids(checkpoint);
      assertEquals(Set.copyOf(dataFiles(checkpoint)), ids.keySet());
      for (Map.Entry<String, String> file : ids.entrySet()) {
        byte[] bytes = Files.readAllBytes(checkpoint.resolve(file.getKey()));
        assertTrue(Arrays.equals(bytes, contents.computeIfAbsent(file.getValue(), _ -> bytes)));
      }
    }
  }

  @Test
  void damageIsReported() throws IOException {
    Path checkpoint = copy(checkpoint(directory.resolve("store"), "0"), "copy");
    Path file = checkpoint.resolve(dataFiles(checkpoint).getFirst());
    CheckpointFiles.verify(file);
    byte[] bytes = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(bytes, bytes.length - 1));
    assertThrows(DamagedFileException.class, () -> CheckpointFiles.verify(file));
    bytes[5] ^= 1;
    Files.write(file, bytes);
    assertThrows(DamagedFileException.class, () -> CheckpointFiles.verify(file));
    Files.writeString(checkpoint.resolve("CURRENT"), "MANIFEST-999\n");
    assertThrows(DamagedFileException.class, () -> CheckpointFiles.ids(checkpoint));
  }
}
