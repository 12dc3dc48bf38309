package dev.partita.backup.store;

import dev.partita.backup.store.ObjectStoreException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A bucket that a request must not use. As on AWS, the job fails, not the request. */
record RejectingStore(Reason reason, String message) implements ObjectStore {
  private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][\\w.-]{0,253}[a-zA-Z0-9]");

  /** Returns null if requests may use a bucket of this name. */
  static @Nullable RejectingStore forName(String bucket, String archive) {
    if (!NAME.matcher(bucket).matches()) {
      return new RejectingStore(Reason.NO_SUCH_BUCKET, "Invalid bucket name: " + bucket);
    }
    // Some file systems ignore case.
    return bucket.equalsIgnoreCase(archive)
        ? new RejectingStore(Reason.ACCESS_DENIED, "Bucket " + bucket + " is reserved for backups")
        : null;
  }

  @Override
  public String put(String key, byte[] content, int length) throws IOException {
    throw new ObjectStoreException(reason, message);
  }

  @Override
  public byte[] read(String key, long offset, int length) throws IOException {
    throw new ObjectStoreException(reason, message);
  }

  @Override
  public InputStream open(Entry object) throws IOException {
    throw new ObjectStoreException(reason, message);
  }

  @Override
  public List<Entry> list(String prefix, @Nullable String afterKey) throws IOException {
    throw new ObjectStoreException(reason, message);
  }

  @Override
  public void delete(String key) throws IOException {
    throw new ObjectStoreException(reason, message);
  }
}
