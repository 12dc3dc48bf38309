package dev.partita.backup.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.backup.store.ObjectStoreException.Reason;
import dev.partita.base.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderStoreTest extends ObjectStoreContract {
  @TempDir Path directory;
  private Path root;
  private Path data;
  private long reserve;

  @BeforeEach
  void createBucket() throws IOException {
    root = directory.resolve("objects");
    data = Files.createDirectories(root.resolve("data"));
  }

  @Override
  ObjectStores stores() {
    return new FolderStores(root, false, "archive", "1", _ -> reserve, Clock.SYSTEM);
  }

  @Test
  void keysAndLinksCannotEscape() throws IOException {
    Path outside = Files.writeString(directory.resolve("outside"), "kept");
    Files.createSymbolicLink(data.resolve("link"), directory);
    Files.createSymbolicLink(root.resolve("linked"), directory);
    ObjectStore store = bucket("data");
    for (String key :
        List.of(
            "../../outside",
            outside.toString(),
            "link/outside",
            "a//b",
            "a\0/b",
            "x".repeat(256) + "/b")) {
      assertRejected(Reason.ACCESS_DENIED, () -> store.put(key, new byte[1], 1));
      assertRejected(Reason.ACCESS_DENIED, () -> store.read(key, 0, 1));
      assertRejected(Reason.ACCESS_DENIED, () -> store.list(key, null));
      assertRejected(Reason.ACCESS_DENIED, () -> store.delete(key));
    }
    assertRejected(Reason.ACCESS_DENIED, () -> store.list("", null));
    assertRejected(Reason.ACCESS_DENIED, () -> bucket("linked").list("", null));
    assertEquals(List.of(), keys(store, "other"));
    assertEquals("kept", Files.readString(outside));
  }

  @Test
  void pagesRandomTreesInKeyOrder() throws IOException {
    Random random = new Random(Long.getLong("partita.seed", 1));
    List<String> parts = List.of("", "", "", "a", "a/", "a.", "a-/");
    TreeSet<String> expected = new TreeSet<>();
    for (int i = 0; i < 5_000; i++) {
      String key = parts.get(random.nextInt(7)) + parts.get(random.nextInt(7)) + i;
      Files.createDirectories(data.resolve(key).getParent());
      Files.createFile(data.resolve(key));
      expected.add(key);
    }
    for (String prefix : Set.copyOf(parts)) {
      assertEquals(
          expected.stream().filter(key -> key.startsWith(prefix)).toList(),
          keys(bucket("data"), prefix));
    }
  }

  @Test
  void removesAbandonedUploadsAndEmptyDirectories() throws IOException {
    Files.setLastModifiedTime(
        Files.createFile(data.resolve(FolderKeys.UPLOAD_PREFIX + "old")), FileTime.fromMillis(0));
    Path live = Files.createFile(data.resolve(FolderKeys.UPLOAD_PREFIX + "live"));
    bucket("data").put("a/b/c", new byte[1], 1);
    assertEquals(List.of("a/b/c"), keys(bucket("data"), ""));
    bucket("data").delete("a/b/c");
    try (Stream<Path> left = Files.list(data)) {
      assertEquals(List.of(live), left.toList());
    }
  }

  @Test
  void aFullFolderRejectsOnlyPuts() throws IOException {
    ObjectStore store = stores().archive();
    store.put("a", new byte[1], 1);
    reserve = Long.MAX_VALUE;
    assertTrue(
        assertThrows(IOException.class, () -> store.put("b", new byte[1], 1))
            .getMessage()
            .contains("is full"));
    store.delete("a");
    assertEquals(List.of(), keys(store, ""));
  }

  @Test
  void aVanishedFolderIsNotAnEmptyArchive() throws IOException {
    ObjectStore store = stores().archive();
    store.put("a", new byte[1], 1);
    Files.move(root, directory.resolve("unmounted"));
    assertThrows(IOException.class, () -> stores().archive().put("a", new byte[1], 1));
    Files.createDirectory(root);
    assertThrows(IOException.class, () -> store.list("", null));
  }

  @Test
  void rejectsWhatAFolderCannotHonour() throws IOException {
    assertRejected(
        Reason.ACCESS_DENIED,
        () -> stores().bucket(new ObjectStores.Bucket("data", "2", null, null)).list("", null));
    assertRejected(
        Reason.KMS_KEY_NOT_FOUND,
        () -> stores().bucket(new ObjectStores.Bucket("data", "1", "KMS", null)).list("", null));
    bucket("data").put("file", new byte[1], 1);
    assertRejected(Reason.ACCESS_DENIED, () -> bucket("data").put("file/below", new byte[1], 1));
  }
}
