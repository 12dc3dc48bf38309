package dev.partita.backup.encryption;

import dev.partita.backup.job.PermanentFailure;
import dev.partita.backup.store.ObjectStore;
import dev.partita.backup.store.ObjectStoreException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** Encrypts and decrypts the objects of a store. Listings report their stored sizes. */
final class EncryptedStore implements ObjectStore {
  private static final int HEADERS_MAX = 1_024;

  /** The size of the largest object of an archive, with room for its tags. */
  private static final int OPENED_BYTES_MAX = 260 << 20;

  private final ObjectStore store;
  private final Keys keys;
  private final boolean rejectsPlain;

  /**
   * The header of each object when it was last read from its start; empty for a plain one. It saves
   * a request for each further range, and makes a range of a newer version fail.
   */
  private final SequencedMap<String, Optional<Envelope>> headers = new LinkedHashMap<>();

  EncryptedStore(ObjectStore store, Keys keys, boolean rejectsPlain) {
    this.store = store;
    this.keys = keys;
    this.rejectsPlain = rejectsPlain;
  }

  @Override
  public String put(String key, byte[] content, int length) throws IOException {
    Secret secret = keys.forWriting();
    forget(key);
    if (secret == null) {
      return store.put(key, content, length);
    }
    byte[] encrypted = Envelope.encrypt(secret, keys.writer(), key, content, length);
    return store.put(key, encrypted, encrypted.length);
  }

  @Override
  public boolean isLocal() {
    return store.isLocal();
  }

  @Override
  public byte[] read(String key, long offset, int length) throws IOException {
    if (offset == 0) {
      // One request, so that an object that is being replaced is read in one version.
      return decode(key, store.read(key, 0, storedBytes(0, length)), length);
    }
    Envelope envelope = header(key);
    if (envelope == null) {
      return store.read(key, offset, length);
    }
    int from = (int) Math.min(offset, envelope.length());
    int to = (int) Math.min((long) from + length, envelope.length());
    long position = Envelope.position(from);
    byte[] stored = store.read(key, position, storedBytes(position, to));
    return envelope.decrypt(secret(envelope, key), stored, position, from, to);
  }

  /** The bytes from a stored position to the end of the segment with a plain offset. */
  private static int storedBytes(long position, long offset) {
    return (int)
        Math.min(Integer.MAX_VALUE, Envelope.position(offset + Envelope.SEGMENT_BYTES) - position);
  }

  private byte[] decode(String key, byte[] start, int length) throws IOException {
    Envelope envelope = parse(key, start);
    if (envelope == null) {
      return start.length <= length ? start : Arrays.copyOf(start, length);
    }
    return envelope.decrypt(
        secret(envelope, key), start, 0, 0, Math.min(length, envelope.length()));
  }

  private Secret secret(Envelope envelope, String key) throws IOException {
    try {
      return keys.forReading(envelope.keyId(), key);
    } catch (ObjectStoreException failed) {
      throw new LockedObjectException(failed.keyProblemOrThrow(), envelope.writer());
    }
  }

  private @Nullable Envelope header(String key) throws IOException {
    synchronized (headers) {
      Optional<Envelope> known = headers.get(key);
      if (known != null) {
        return known.orElse(null);
      }
    }
    return parse(key, store.read(key, 0, Envelope.HEADER_BYTES));
  }

  private @Nullable Envelope parse(String key, byte[] start) throws IOException {
    Envelope envelope = Envelope.of(key, start);
    if (envelope == null && rejectsPlain) {
      throw new PermanentFailure(
          "archive file " + key + " is not encrypted, and archive-reject-plain is set");
    }
    synchronized (headers) {
      headers.putLast(key, Optional.ofNullable(envelope));
      if (headers.size() > HEADERS_MAX) {
        headers.pollFirstEntry();
      }
    }
    return envelope;
  }

  private void forget(String key) {
    synchronized (headers) {
      headers.remove(key);
    }
  }

  @Override
  public InputStream open(Entry object) throws IOException {
    if (object.bytes() > OPENED_BYTES_MAX) {
      throw new PermanentFailure(object.key() + " is too large for an archive file");
    }
    try (InputStream stored = store.open(object)) {
      return new ByteArrayInputStream(
          decode(object.key(), stored.readNBytes(OPENED_BYTES_MAX), Integer.MAX_VALUE));
    }
  }

  @Override
  public List<Entry> list(String prefix, @Nullable String afterKey) throws IOException {
    return store.list(prefix, afterKey);
  }

  @Override
  public void delete(String key) throws IOException {
    forget(key);
    store.delete(key);
  }

  @Override
  public void deleteAll(List<String> keys) throws IOException {
    keys.forEach(this::forget);
    store.deleteAll(keys);
  }
}
