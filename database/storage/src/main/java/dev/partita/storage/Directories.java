package dev.partita.storage;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates directories so that they survive power loss, and deletes them. */
public final class Directories {
  private static final boolean CAN_FORCE = File.separatorChar == '/';

  private Directories() {}

  /**
   * Forces the entries of {@code directory} to disk. Windows has no call for this and needs none.
   */
  public static void force(Path directory) throws IOException {
    if (CAN_FORCE) {
      try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }

  /** Forces the entry of {@code path} in its parent directory to disk. */
  static void forceParent(Path path) throws IOException {
    Path parent = path.toAbsolutePath().getParent();
    if (parent != null) {
      force(parent);
    }
  }

  /** Creates {@code directory} and its missing parents, and forces each to disk. */
  public static void createDurably(Path directory) throws IOException {
    List<Path> missing = new ArrayList<>();
    Path candidate = directory.toAbsolutePath().normalize();
    while (candidate != null && !Files.isDirectory(candidate)) {
      missing.add(candidate);
      candidate = candidate.getParent();
    }
    for (Path path : missing.reversed()) {
      // Another server may be creating the same parent.
      Files.createDirectories(path);
      forceParent(path);
    }
  }

  /** Deletes {@code directory} and everything in it. Does not follow links. */
  public static void deleteTree(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    Files.walkFileTree(
        directory,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.deleteIfExists(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure)
              throws IOException {
            if (failure instanceof NoSuchFileException) {
              return FileVisitResult.CONTINUE;
            }
            throw failure;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException failure)
              throws IOException {
            if (failure != null) {
              throw failure;
            }
            Files.deleteIfExists(visited);
            return FileVisitResult.CONTINUE;
          }
        });
  }

  /** The names of the entries of {@code directory}, sorted. */
  public static List<String> names(Path directory) throws IOException {
    List<String> names = new ArrayList<>();
    try (var entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        names.add(entry.getFileName().toString());
      }
    }
    names.sort(null);
    return names;
  }

  /** RocksDB's JNI passes paths in modified UTF-8, which differs from UTF-8 beyond U+FFFF. */
  static void checkStorePath(String path) {
    if (path.codePointCount(0, path.length()) != path.length()) {
      throw new DataDirectoryException(
          "directory "
              + path
              + " has a character beyond U+FFFF, such as an emoji, which RocksDB cannot open:"
              + " rename it, or use a symbolic link to it",
          null);
    }
  }
}
