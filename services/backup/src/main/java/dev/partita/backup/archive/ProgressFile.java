package dev.partita.backup.archive;

import dev.partita.backup.job.RecordJson;
import dev.partita.backup.store.ObjectStore;
import dev.partita.backup.store.ObjectStoreException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The object {@code progress/DATABASE}, which advances the closed time of all idle archives of a
 * database with one request. An entry stays true forever, so a stale or lost object only makes
 * archives appear older.
 */
public record ProgressFile(ObjectStore store, String database) {
  /** The first format that writes this object. */
  public static final int FORMAT = 8;

  private static final ChecksumHeader HEADER = new ChecksumHeader("partita-progress 1");
  private static final int BYTES_MAX = 64 << 20;

  /** States that the manifest with the key {@code copy} has all changes up to {@code closed}. */
  public record Entry(String copy, long closed, @Nullable List<Skew> skews) {
    /** That manifest with this progress. */
    public Manifest advance(Manifest manifest) {
      return manifest.with(manifest.timeline().closeAt(closed).withSkews(skews));
    }
  }

  record Content(Map<String, Entry> archives) {}

  /** The entries by archive id, in a new map; empty if the object does not exist. */
  public Map<String, Entry> read() throws IOException {
    try {
      byte[] json = HEADER.unwrap(key(), store.read(key(), 0, BYTES_MAX));
      return new HashMap<>(RecordJson.read(json, Content.class).archives());
    } catch (ObjectStoreException failed) {
      if (failed.reason() != ObjectStoreException.Reason.NO_SUCH_KEY) {
        throw failed;
      }
      return new HashMap<>();
    }
  }

  /** Replaces the entries; deletes the object if there are none. */
  public void write(Map<String, Entry> entries) throws IOException {
    if (entries.isEmpty()) {
      store.delete(key());
    } else {
      byte[] content = HEADER.wrap(RecordJson.write(new Content(entries)));
      store.put(key(), content, content.length);
    }
  }

  /** Whether the object is in the store, readable or not. */
  public boolean exists() throws IOException {
    return ArchiveFiles.list(store, key()).contains(key());
  }

  private String key() {
    return "progress/" + database;
  }
}
