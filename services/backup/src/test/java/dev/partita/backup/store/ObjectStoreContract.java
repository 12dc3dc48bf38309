package dev.partita.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.backup.store.ObjectStoreException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** What every object store must do. */
abstract class ObjectStoreContract {
  /** Stores with the archive {@code archive} and an existing bucket {@code data}. */
  abstract ObjectStores stores();

  ObjectStore bucket(String name) {
    return stores().bucket(new ObjectStores.Bucket(name, null, null, null));
  }

  static void assertRejected(Reason reason, Executable call) {
    assertEquals(reason, assertThrows(ObjectStoreException.class, call).reason());
  }

  static List<String> keys(ObjectStore store, String prefix) throws IOException {
    List<String> keys = new ArrayList<>();
    for (var page = store.list(prefix, null);
        !page.isEmpty();
        page = store.list(prefix, keys.getLast())) {
      page.forEach(entry -> keys.add(entry.key()));
    }
    return keys;
  }

  @Test
  void readsRanges() throws IOException {
    ObjectStore store = stores().archive();
    assertEquals(
        "900150983cd24fb0d6963f7d28e17f72", store.put("range/a +%", "abcd".getBytes(UTF_8), 3));
    assertEquals("b", new String(store.read("range/a +%", 1, 1), UTF_8));
    assertEquals("bc", new String(store.read("range/a +%", 1, Integer.MAX_VALUE), UTF_8));
    assertEquals(0, store.read("range/a +%", 3, 1).length);
    store.put("range/empty", new byte[0], 0);
    assertEquals(0, store.read("range/empty", 0, 9).length);
    assertEquals(List.of("range/a +%", "range/empty"), keys(store, "range/"));
  }

  @Test
  void streamsOnlyTheListedVersion() throws IOException {
    ObjectStore store = bucket("data");
    byte[] content = new byte[9 << 20];
    new Random(1).nextBytes(content);
    store.put("large", content, content.length);
    ObjectStore.Entry listed = store.list("large", null).getFirst();
    try (InputStream stream = store.open(listed)) {
      assertArrayEquals(content, stream.readAllBytes());
    }
    assertArrayEquals(content, store.read("large", 0, content.length));
    store.put("large", content, 5);
    assertRejected(Reason.MODIFIED, () -> store.open(listed));
    store.delete("large");
    store.delete("large");
    assertRejected(Reason.NO_SUCH_KEY, () -> store.read("large", 0, 1));
  }

  @Test
  void deletesManyObjectsWhetherOrNotTheyExist() throws IOException {
    ObjectStore store = bucket("data");
    for (String key : List.of("many/a", "many/b&<c", "many/kept")) {
      store.put(key, new byte[1], 1);
    }
    store.deleteAll(List.of("many/a", "many/absent", "many/b&<c"));
    assertEquals(List.of("many/kept"), keys(store, "many/"));
  }

  @Test
  void listsByPlainPrefix() throws IOException {
    ObjectStore store = bucket("data");
    List<String> keys = List.of("list/a.bak", "list/a/b/c", "list/a/d", "list/a2/x", "list/b");
    for (String key : keys) {
      store.put(key, new byte[1], 1);
    }
    assertEquals(keys.subList(0, 4), keys(store, "list/a").stream().sorted().toList());
    assertEquals(keys.subList(1, 3), keys(store, "list/a/"));
    assertEquals("list/a/d", store.list("list/", "list/a/b/c").getFirst().key());
    assertEquals(List.of(), keys(store, "list/b/c/"));
  }

  @Test
  void rejectsMissingBucketsAndTheArchive() {
    assertRejected(Reason.NO_SUCH_BUCKET, () -> bucket("absent").list("", null));
    assertRejected(Reason.NO_SUCH_BUCKET, () -> bucket("data/../archive").list("", null));
    assertRejected(Reason.ACCESS_DENIED, () -> bucket("Archive").list("", null));
    assertRejected(Reason.ACCESS_DENIED, () -> bucket("data").put("../archive/x", new byte[1], 1));
  }
}
