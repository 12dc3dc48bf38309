package dev.partita.backup.encryption;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The result of wrapping the data keys in the bucket with the newest master key.
 *
 * @param key the id of that master key
 * @param own the data keys of this database, which only the new key unwraps now
 * @param others those of other databases; their old copies stay, since these may still be running
 * @param unreadable a message for each data key that this node cannot unwrap
 */
public record Rotation(String key, int own, int others, List<String> unreadable) {
  /** Repeatable after a crash: a copy is deleted only after its replacement was stored. */
  static Rotation run(DatabaseKeys keys, String expected) throws IOException {
    StoredKeys stored = keys.stored();
    if (stored.masters().isEmpty()) {
      throw Keys.unavailable("archive-key-file is not set");
    }
    Secret newest = stored.masters().getLast();
    if (!newest.id().equals(expected)) {
      // Success with a stale file would invite the operator to delete the only key in use.
      throw Keys.unavailable(
          "nothing was rotated: the last key in archive-key-file %s of this node is %s"
              .formatted(stored.file(), newest.id()));
    }
    List<WrappedKey> own = keys.rewrap(stored);
    Map<String, List<String>> listed = stored.list("");
    for (WrappedKey key : own) {
      for (String master : listed.getOrDefault(key.id(), List.of())) {
        if (!master.equals(newest.id())) {
          keys.checkRecorded(key);
          stored.store().delete(WrappedKey.name(key.id(), master));
        }
      }
      listed.remove(key.id());
    }
    List<String> unreadable = new ArrayList<>();
    for (String id : listed.keySet()) {
      Secret key = stored.find(id);
      if (key == null) {
        unreadable.add("other archives in the bucket need " + stored.explain(id));
      } else if (stored.read(id, newest.id()).unwrap(stored.masters()) == null) {
        stored.put(WrappedKey.of(key, newest));
      }
    }
    return new Rotation(newest.id(), own.size(), listed.size() - unreadable.size(), unreadable);
  }
}
