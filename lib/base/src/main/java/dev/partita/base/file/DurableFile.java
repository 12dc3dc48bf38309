package dev.partita.base.file;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Objects;
import java.util.Set;

/** Replaces a file only when its new content is complete and on disk. */
public final class DurableFile {
  private DurableFile() {}

  /** Writes the content of a file, and flushes any buffer of its own. */
  @FunctionalInterface
  public interface Content {
    void writeTo(OutputStream out) throws IOException, InterruptedException;
  }

  /**
   * Writes a file. A new one has mode 0600. A replaced one keeps its mode and, as far as this user
   * may set them, its group and owner.
   */
  public static void write(Path file, Content content) throws IOException, InterruptedException {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      // A pipe or a device, such as /dev/stdout, must not be replaced.
      try (OutputStream out = Files.newOutputStream(file)) {
        content.writeTo(out);
      }
      return;
    }
    Path target = Files.exists(file) ? file.toRealPath() : file;
    Path unfinished = Path.of(target + ".part");
    try {
      Files.deleteIfExists(unfinished);
      PrivateFiles.create(unfinished);
      try (FileChannel channel = FileChannel.open(unfinished, StandardOpenOption.WRITE)) {
        copyMode(target, unfinished);
        content.writeTo(Channels.newOutputStream(channel));
        channel.force(true);
      }
      Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(unfinished);
    }
    try (FileChannel directory = FileChannel.open(directory(target))) {
      directory.force(true);
    } catch (IOException _) {
      // Not every platform can sync a directory. The old or the new file is complete either way.
    }
  }

  private static void copyMode(Path from, Path to) throws IOException {
    if (!PrivateFiles.hasModes(from) || !Files.exists(from)) {
      return;
    }
    PosixFileAttributes old = Files.readAttributes(from, PosixFileAttributes.class);
    PosixFileAttributeView next = Files.getFileAttributeView(to, PosixFileAttributeView.class);
    Set<PosixFilePermission> mode = old.permissions();
    try {
      if (!old.group().equals(next.readAttributes().group())) {
        next.setGroup(old.group());
      }
      if (!old.owner().equals(next.getOwner())) {
        next.setOwner(old.owner());
      }
    } catch (FileSystemException notPermitted) {
      if (!old.group().equals(next.readAttributes().group())) {
        // The permissions of the old group must not go to another.
        mode.removeIf(permission -> permission.name().startsWith("GROUP"));
      }
    }
    if (!mode.equals(next.readAttributes().permissions())) {
      next.setPermissions(mode);
    }
  }

  /** The directory that contains a file. */
  public static Path directory(Path file) {
    return Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file);
  }
}
