package dev.partita.base.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Files that only their owner can access. File systems without POSIX modes keep their defaults. */
public final class PrivateFiles {
  private static final Set<PosixFilePermission> FILE_MODE =
      PosixFilePermissions.fromString("rw-------");
  private static final Set<PosixFilePermission> OWNER =
      PosixFilePermissions.fromString("rwx------");

  private PrivateFiles() {}

  /**
   * Creates an empty file with mode 0600.
   *
   * @throws FileAlreadyExistsException if the name is taken, also by a symbolic link
   */
  public static void create(Path file) throws IOException {
    if (hasModes(file)) {
      Files.createFile(file, PosixFilePermissions.asFileAttribute(FILE_MODE));
    } else {
      Files.createFile(file);
    }
  }

  /** Like {@link #create}, but leaves an existing file as it is. Returns whether it is new. */
  public static boolean createIfMissing(Path file) throws IOException {
    try {
      create(file);
      return true;
    } catch (FileAlreadyExistsException _) {
      return false;
    }
  }

  /**
   * Removes the permissions of the group and of others from a directory and all that it contains.
   * Symbolic links below it are not followed.
   *
   * <p>A directory is changed after its content, so a private subdirectory needs no visit, and an
   * interrupted call can be repeated. What belongs to another user is left as it is; in such a
   * volume, the entries of this user still become private.
   */
  public static void tighten(Path directory) throws IOException {
    if (hasModes(directory)) {
      tighten(directory.toRealPath(), /* isRoot= */ true);
    }
  }

  private static void tighten(Path path, boolean isRoot) throws IOException {
    try {
      PosixFileAttributes attributes =
          Files.readAttributes(path, PosixFileAttributes.class, NOFOLLOW_LINKS);
      Set<PosixFilePermission> mode = attributes.permissions();
      boolean isShared = mode.retainAll(OWNER) && !attributes.isSymbolicLink();
      if (attributes.isDirectory() && (isShared || isRoot)) {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
          for (Path entry : entries) {
            tighten(entry, /* isRoot= */ false);
          }
        }
      }
      if (isShared) {
        Files.setPosixFilePermissions(path, mode);
      }
    } catch (FileSystemException _) {
      // It is gone, another user owns it, or the options of its mount decide the modes.
    }
  }

  static boolean hasModes(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
