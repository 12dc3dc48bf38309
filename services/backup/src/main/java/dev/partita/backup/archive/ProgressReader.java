package dev.partita.backup.archive;

import dev.partita.backup.job.PermanentFailure;
import dev.partita.backup.store.ObjectStore;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Applies each database's {@link ProgressFile}, read once, to manifests. Thread-safe. */
public final class ProgressReader {
  private final Consumer<String> onDamage;
  private final Map<String, Map<String, ProgressFile.Entry>> databases = new HashMap<>();

  /** A damaged object is reported and then ignored, because restores do not need it. */
  public ProgressReader(Consumer<String> onDamage) {
    this.onDamage = onDamage;
  }

  Manifest advance(ObjectStore store, String key, Manifest manifest) throws IOException {
    TableDetails details = manifest.table().details();
    if (details == null
        || manifest.kind() != Manifest.Kind.RECOVERY
        || manifest.state() != Manifest.State.OPEN) {
      return manifest;
    }
    ProgressFile.Entry entry = entries(store, details.database()).get(manifest.id());
    return entry == null || !entry.copy().equals(key) ? manifest : entry.advance(manifest);
  }

  private synchronized Map<String, ProgressFile.Entry> entries(ObjectStore store, String database)
      throws IOException {
    Map<String, ProgressFile.Entry> entries = databases.get(database);
    if (entries == null) {
      try {
        entries = new ProgressFile(store, database).read(onDamage);
      } catch (PermanentFailure damaged) {
        onDamage.accept(damaged.getMessage() + "; idle tables are dated by their last upload");
        entries = Map.of();
      }
      databases.put(database, entries);
    }
    return entries;
  }
}
