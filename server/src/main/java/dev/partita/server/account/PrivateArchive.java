package dev.partita.server.account;

import dev.partita.backup.store.ObjectStore;
import dev.partita.backup.store.ObjectStores;

/** Keeps an account's backups in its {@code own} store, while all accounts share the buckets. */
public record PrivateArchive(ObjectStores own, ObjectStores shared) implements ObjectStores {
  @Override
  public void require() {
    own.require();
  }

  @Override
  public void consult(History history) {
    own.consult(history);
  }

  @Override
  public ObjectStore archive() {
    return own.archive();
  }

  @Override
  public ObjectStore bucket(Bucket bucket) {
    return shared.bucket(bucket);
  }

  @Override
  public void close() {
    try (shared) {
      own.close();
    }
  }
}
