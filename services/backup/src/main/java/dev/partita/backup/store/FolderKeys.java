package dev.partita.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.backup.store.ObjectStoreException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Maps object keys to paths that stay inside their bucket. */
final class FolderKeys {
  /** Begins the names of incomplete files, which are not objects. */
  static final String UPLOAD_PREFIX = ".partita-upload-";

  private static final int KEY_BYTES_MAX = 1_024;
  private static final int NAME_BYTES_MAX = 255;

  private FolderKeys() {}

  /** Resolves a key. Its path need not exist, but no part of it may be a symbolic link. */
  static Path resolve(Path bucket, String key) throws IOException {
    if (key.getBytes(UTF_8).length > KEY_BYTES_MAX) {
      throw denied(key, "it is longer than " + KEY_BYTES_MAX + " bytes");
    }
    Path path = bucket;
    for (String name : key.split("/", -1)) {
      if (!isChild(path, name)) {
        throw denied(key, "'" + name + "' is not a valid file name");
      }
      path = path.resolve(name);
      if (Files.isSymbolicLink(path)) {
        throw denied(key, "symbolic links are not followed");
      }
    }
    return path;
  }

  private static boolean isChild(Path parent, String name) {
    try {
      return !name.isEmpty()
          && !name.equals(".")
          && !name.equals("..")
          && !name.startsWith(UPLOAD_PREFIX)
          && name.getBytes(UTF_8).length <= NAME_BYTES_MAX
          && parent.equals(parent.resolve(name).getParent());
    } catch (InvalidPathException invalid) {
      return false;
    }
  }

  /** Returns null if there is no such file; other failures must not pass for absence. */
  static @Nullable BasicFileAttributes attributes(Path path) throws IOException {
    try {
      return Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    } catch (NoSuchFileException absent) {
      return null;
    } catch (IOException failed) {
      for (Path parent = path.getParent(); parent != null; parent = parent.getParent()) {
        if (Files.isRegularFile(parent)) {
          return null;
        }
      }
      throw failed;
    }
  }

  /** Identifies a version of a file without reading it. Equal on all nodes that mount it. */
  static String version(BasicFileAttributes file) {
    return file.size() + "-" + file.lastModifiedTime().to(TimeUnit.NANOSECONDS);
  }

  static ObjectStoreException denied(String key, String why) {
    return new ObjectStoreException(Reason.ACCESS_DENIED, "Access denied to " + key + ": " + why);
  }
}
