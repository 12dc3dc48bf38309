package dev.partita.backup.store;

import dev.partita.backup.store.ObjectStoreException.Reason;
import dev.partita.base.Clock;
import dev.partita.storage.Directories;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A bucket in a folder that several processes may share. A put writes a file, then renames it. */
final class FolderStore implements ObjectStore {
  /** An upload untouched for this long was killed. Removing a live one only fails its put. */
  private static final long ABANDONED_MILLIS = 600_000;

  /** Bounds the direct buffer that the JDK caches for each thread. */
  private static final int CHUNK_BYTES = 256 << 10;

  private static final int RENAME_ATTEMPTS = 20;

  /** Finds the bucket's folder. */
  interface Locator {
    Path locate(boolean forWrite) throws IOException;
  }

  private interface Access<T> {
    T in(Path bucket) throws IOException;
  }

  private final Locator locator;
  private final FolderStores.Reserve reserve;
  private final Clock clock;
  private volatile long nextSweepMillis;

  FolderStore(Locator locator, FolderStores.Reserve reserve, Clock clock) {
    this.locator = locator;
    this.reserve = reserve;
    this.clock = clock;
  }

  @Override
  public String put(String key, byte[] content, int length) throws IOException {
    return access(
        key,
        true,
        bucket -> {
          Path target = FolderKeys.resolve(bucket, key);
          removeAbandonedUploads(bucket);
          checkSpace(bucket, length);
          Path upload = bucket.resolve(FolderKeys.UPLOAD_PREFIX + UUID.randomUUID());
          try {
            write(upload, content, length);
            publish(bucket, upload, target);
          } finally {
            Files.deleteIfExists(upload);
          }
          return HexFormat.of().formatHex(Md5.of(content, length));
        });
  }

  private void checkSpace(Path bucket, int length) throws IOException {
    long free = Files.getFileStore(bucket).getUsableSpace();
    long reserved = reserve.bytes(bucket);
    if (free - length < reserved) {
      throw new IOException(
          "%s is full: %d MiB are free, and %d MiB are reserved for the database"
              .formatted(bucket, free >> 20, reserved >> 20));
    }
  }

  private static void write(Path upload, byte[] content, int length) throws IOException {
    try (FileChannel file =
        FileChannel.open(upload, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      int written = 0;
      while (written < length) {
        written +=
            file.write(ByteBuffer.wrap(content, written, Math.min(CHUNK_BYTES, length - written)));
      }
      file.force(true);
    }
  }

  private static void publish(Path bucket, Path upload, Path target) throws IOException {
    List<Path> parents = parents(bucket, target);
    if (Files.isDirectory(target) || parents.stream().anyMatch(Files::isRegularFile)) {
      throw FolderKeys.denied(
          bucket.relativize(target).toString(), "a name cannot be both a file and a folder");
    }
    for (int attempt = 1; ; attempt++) {
      try {
        for (Path parent : parents.reversed()) {
          createIfAbsent(parent);
        }
        Files.move(upload, target, StandardCopyOption.ATOMIC_MOVE);
        break;
      } catch (NoSuchFileException prunedByDelete) {
        if (attempt == RENAME_ATTEMPTS) {
          throw prunedByDelete;
        }
      }
    }
    // A concurrent put may have created a parent without having forced it yet.
    for (Path parent : parents) {
      Directories.force(parent);
    }
    Directories.force(bucket);
  }

  private static void createIfAbsent(Path directory) throws IOException {
    try {
      Files.createDirectory(directory);
    } catch (FileAlreadyExistsException exists) {
      // Another put created it.
    }
  }

  /** The directories between a file and its bucket, innermost first. */
  private static List<Path> parents(Path bucket, Path file) {
    List<Path> parents = new ArrayList<>();
    for (Path path = file.getParent();
        path != null && !path.equals(bucket);
        path = path.getParent()) {
      parents.add(path);
    }
    return parents;
  }

  private void removeAbandonedUploads(Path bucket) throws IOException {
    long now = clock.wallMillis();
    if (now < nextSweepMillis) {
      return;
    }
    nextSweepMillis = now + ABANDONED_MILLIS;
    try (DirectoryStream<Path> uploads =
        Files.newDirectoryStream(bucket, FolderKeys.UPLOAD_PREFIX + "*")) {
      for (Path upload : uploads) {
        BasicFileAttributes file = FolderKeys.attributes(upload);
        if (file != null && now - file.lastModifiedTime().toMillis() > ABANDONED_MILLIS) {
          Files.deleteIfExists(upload);
        }
      }
    } catch (DirectoryIteratorException failed) {
      throw new IOException("failed to list " + bucket, failed);
    }
  }

  @Override
  public boolean isLocal() {
    return true;
  }

  @Override
  public byte[] read(String key, long offset, int length) throws IOException {
    return access(
        key,
        false,
        bucket -> {
          try (FileChannel file = openFile(bucket, key)) {
            byte[] bytes = new byte[Math.clamp(file.size() - offset, 0, length)];
            int done = 0;
            while (done < bytes.length) {
              int read =
                  file.read(
                      ByteBuffer.wrap(bytes, done, Math.min(CHUNK_BYTES, bytes.length - done)),
                      offset + done);
              if (read < 0) {
                return Arrays.copyOf(bytes, done);
              }
              done += read;
            }
            return bytes;
          }
        });
  }

  @Override
  public InputStream open(Entry object) throws IOException {
    return access(
        object.key(),
        false,
        bucket -> {
          FileChannel file = openFile(bucket, object.key());
          try {
            BasicFileAttributes now = FolderKeys.attributes(bucket.resolve(object.key()));
            if (now == null || !FolderKeys.version(now).equals(object.etag())) {
              throw new ObjectStoreException(Reason.MODIFIED, object.key() + " was modified");
            }
            return new ObjectStream(object, Channels.newInputStream(file), file);
          } catch (IOException failed) {
            file.close();
            throw failed;
          }
        });
  }

  private static FileChannel openFile(Path bucket, String key) throws IOException {
    Path path = FolderKeys.resolve(bucket, key);
    try {
      if (isObject(path)) {
        return FileChannel.open(path, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
      }
    } catch (NoSuchFileException deleted) {
      // A concurrent delete came after the check.
    }
    throw new ObjectStoreException(Reason.NO_SUCH_KEY, path + " does not exist");
  }

  private static boolean isObject(Path path) throws IOException {
    BasicFileAttributes file = FolderKeys.attributes(path);
    return file != null && file.isRegularFile();
  }

  @Override
  public List<Entry> list(String prefix, @Nullable String afterKey) throws IOException {
    return access(prefix, false, bucket -> FolderListing.page(bucket, prefix, afterKey));
  }

  @Override
  public void delete(String key) throws IOException {
    access(
        key,
        false,
        bucket -> {
          Path path = FolderKeys.resolve(bucket, key);
          boolean deleted = isObject(path) && Files.deleteIfExists(path);
          if (deleted) {
            prune(bucket, path);
          }
          return deleted;
        });
  }

  /** Removes emptied directories and makes the deletion durable. */
  private static void prune(Path bucket, Path deleted) throws IOException {
    for (Path parent : parents(bucket, deleted)) {
      try {
        Directories.force(parent);
        Files.delete(parent);
      } catch (DirectoryNotEmptyException inUse) {
        return;
      } catch (NoSuchFileException removed) {
        // A concurrent delete pruned it.
      }
    }
    Directories.force(bucket);
  }

  private <T> T access(String key, boolean forWrite, Access<T> access) throws IOException {
    try {
      return access.in(locator.locate(forWrite));
    } catch (AccessDeniedException denied) {
      throw FolderKeys.denied(key, "no permission for " + denied.getFile());
    }
  }
}
