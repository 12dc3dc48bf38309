package dev.partita.backup.sharing;

import dev.partita.backup.store.MissingFolderException;
import dev.partita.backup.store.ObjectStore;
import dev.partita.backup.store.ObjectStores;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The stores of a node of a cluster. Every request passes its {@link StoreCheck} first. */
public record CheckedStores(ObjectStores stores, StoreCheck check) implements ObjectStores {
  private interface Request<T> {
    T send() throws IOException;
  }

  @Override
  public void require() {
    stores.require();
  }

  @Override
  public void consult(History history) {
    stores.consult(history);
  }

  @Override
  public void checkShared() throws IOException {
    check.require();
  }

  @Override
  public void confirmShared() throws IOException {
    check.requireAnew();
  }

  @Override
  public ObjectStore archive() {
    return new Checked(stores.archive(), check, /* isArchive= */ true);
  }

  @Override
  public ObjectStore bucket(Bucket bucket) {
    return new Checked(stores.bucket(bucket), check, /* isArchive= */ false);
  }

  @Override
  public void close() {
    stores.close();
  }

  private record Checked(ObjectStore store, StoreCheck check, boolean isArchive)
      implements ObjectStore {
    private <T> T checked(Request<T> request) throws IOException {
      check.requireIfWritable();
      try {
        return request.send();
      } catch (MissingFolderException missing) {
        // The folder that returns may be another one.
        check.forget();
        throw missing;
      }
    }

    @Override
    public String put(String key, byte[] content, int length) throws IOException {
      if (isArchive) {
        check.require();
      }
      return checked(() -> store.put(key, content, length));
    }

    @Override
    public byte[] read(String key, long offset, int length) throws IOException {
      return checked(() -> store.read(key, offset, length));
    }

    @Override
    public boolean isLocal() {
      return store.isLocal();
    }

    @Override
    public InputStream open(Entry object) throws IOException {
      return checked(() -> store.open(object));
    }

    @Override
    public List<Entry> list(String prefix, @Nullable String afterKey) throws IOException {
      return checked(() -> store.list(prefix, afterKey));
    }

    @Override
    public void delete(String key) throws IOException {
      checked(() -> {
        store.delete(key);
        return key;
      });
    }

    @Override
    public void deleteAll(List<String> keys) throws IOException {
      if (!keys.isEmpty()) {
        checked(() -> {
          store.deleteAll(keys);
          return keys;
        });
      }
    }
  }
}
