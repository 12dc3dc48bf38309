package dev.partita.backup.encryption;

import dev.partita.backup.store.ObjectStore;
import dev.partita.backup.store.ObjectStoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The wrapped data keys in the bucket, and the master keys that a node has now.
 *
 * @param file null if the node has no key file
 */
record StoredKeys(ObjectStore store, @Nullable Path file, List<Secret> masters) {
  private static final Pattern NAME =
      Pattern.compile(WrappedKey.PREFIX + "([0-9a-f]{16})/([0-9a-f]{16})");
  private static final int OBJECT_BYTES_MAX = 1_024;
  private static final int KEYS_MAX = 100_000;

  /** Reads the key file. */
  static StoredKeys of(ObjectStore store, @Nullable Path file) throws IOException {
    return new StoredKeys(store, file, file == null ? List.of() : KeyFile.read(file));
  }

  /** A data key; null if no master key of this node unwraps it. */
  @Nullable Secret find(String id) throws IOException {
    // Oldest first: a rotation stores the new copy before it deletes the old one.
    for (Secret master : masters) {
      Secret key = read(id, master.id()).unwrap(masters);
      if (key != null) {
        return key;
      }
    }
    return null;
  }

  /** A data key of this database. The rotation of another one may have rewrapped it. */
  Secret unwrap(WrappedKey own) throws IOException {
    Secret key = own.unwrap(masters);
    key = key == null ? find(own.id()) : key;
    if (key == null) {
      throw Keys.unavailable("the archives of this database need " + lacking(own.master()));
    }
    return key;
  }

  /** Explains why {@link #find} failed, as a phrase that follows "needs". */
  String explain(String id) throws IOException {
    List<String> wrappers = list(id + "/").getOrDefault(id, List.of());
    if (wrappers.isEmpty()) {
      return "the data key in " + WrappedKey.name(id, "") + ", which is missing";
    }
    for (Secret master : masters) {
      if (wrappers.contains(master.id())) {
        return "the data key in " + WrappedKey.name(id, master.id()) + ", which is corrupt";
      }
    }
    return lacking(String.join(" or ", wrappers));
  }

  private String lacking(String master) {
    return file == null
        ? "key " + master + ", but archive-key-file is not set"
        : "key %s, but archive-key-file %s has only %s"
            .formatted(master, file, String.join(", ", masters.stream().map(Secret::id).toList()));
  }

  /** The ids of the master keys that wrap each data key whose id has a prefix. */
  Map<String, List<String>> list(String idPrefix) throws IOException {
    String prefix = WrappedKey.PREFIX + idPrefix;
    Map<String, List<String>> found = new TreeMap<>();
    int count = 0;
    for (List<ObjectStore.Entry> page = store.list(prefix, null);
        !page.isEmpty();
        page = store.list(prefix, page.getLast().key())) {
      count += page.size();
      if (count > KEYS_MAX) {
        throw Keys.unavailable("the bucket has more than " + KEYS_MAX + " objects in " + prefix);
      }
      for (ObjectStore.Entry entry : page) {
        Matcher name = NAME.matcher(entry.key());
        if (name.matches()) {
          found.computeIfAbsent(name.group(1), _ -> new ArrayList<>()).add(name.group(2));
        }
      }
    }
    return found;
  }

  /** The content is empty if there is no such object. */
  WrappedKey read(String id, String master) throws IOException {
    try {
      return new WrappedKey(
          id, master, store.read(WrappedKey.name(id, master), 0, OBJECT_BYTES_MAX));
    } catch (ObjectStoreException failed) {
      if (failed.reason() != ObjectStoreException.Reason.NO_SUCH_KEY) {
        throw failed;
      }
      return new WrappedKey(id, master, new byte[0]);
    }
  }

  boolean contains(WrappedKey key) throws IOException {
    return Arrays.equals(read(key.id(), key.master()).content(), key.content());
  }

  void put(WrappedKey key) throws IOException {
    store.put(key.name(), key.content(), key.content().length);
  }
}
