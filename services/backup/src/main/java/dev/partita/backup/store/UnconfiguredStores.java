package dev.partita.backup.store;

import dev.partita.backup.store.ObjectStoreException.Reason;
import dev.partita.model.api.ApiException;

/** The stores of a cluster node without the {@code object-store} setting: all access fails. */
public final class UnconfiguredStores implements ObjectStores {
  private static final String MESSAGE =
      "This cluster has no object store. Set object-store on every node to a shared folder,"
          + " s3, or the URL of an S3-compatible store. If it was a single server with backups or"
          + " point-in-time recovery, use that server's store: by default, move 'objects' from its"
          + " data directory to the shared folder. In an empty store, these archives are damaged";

  @Override
  public void require() {
    throw ApiException.validation(MESSAGE);
  }

  @Override
  public ObjectStore archive() {
    return new RejectingStore(Reason.NO_SUCH_BUCKET, MESSAGE);
  }

  @Override
  public ObjectStore bucket(Bucket bucket) {
    return archive();
  }

  @Override
  public void close() {}
}
