package dev.partita.access.audit;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.partita.base.file.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;

/** A file of lines that is renamed when it is full. The oldest files are deleted. One thread. */
final class RotatedFile implements AutoCloseable {
  /** The number of files, including the current one. */
  static final int FILES = 10;

  private final Path file;
  private final long fileBytesMax;
  private @Nullable FileChannel channel;

  /** Opens the file, so that an unusable path is reported at the start. */
  RotatedFile(AuditSettings settings) throws IOException {
    this.file = settings.file().toAbsolutePath();
    this.fileBytesMax = settings.bytesMax() / FILES;
    this.channel = open(file);
  }

  /** Appends whole lines. After a failure, the next call opens the file again. */
  void append(byte[] lines) throws IOException {
    try {
      FileChannel target = channel;
      if (target == null || !Files.exists(file)) {
        target = reopen();
      }
      if (target.size() > 0 && target.size() + lines.length > fileBytesMax) {
        close();
        rotate();
        target = reopen();
      }
      write(target, lines);
    } catch (IOException failed) {
      close();
      throw failed;
    }
  }

  private FileChannel reopen() throws IOException {
    close();
    FileChannel opened = open(file);
    channel = opened;
    return opened;
  }

  private void rotate() throws IOException {
    for (int age = FILES - 1; age > 0; age--) {
      Path younger = age == 1 ? file : Path.of(file + "." + (age - 1));
      if (Files.exists(younger)) {
        Files.move(younger, Path.of(file + "." + age), StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  private static FileChannel open(Path file) throws IOException {
    Path directory = file.getParent();
    if (directory != null && !Files.isDirectory(directory)) {
      Files.createDirectories(directory);
    }
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new IOException("not a regular file");
    }
    boolean torn = endsWithinLine(file);
    PrivateFiles.createIfMissing(file);
    FileChannel opened = FileChannel.open(file, CREATE, APPEND);
    try {
      if (torn) {
        write(opened, new byte[] {'\n'});
      }
      return opened;
    } catch (IOException failed) {
      opened.close();
      throw failed;
    }
  }

  /** Whether a crash or a full disk left half a line, which must not swallow the next record. */
  private static boolean endsWithinLine(Path file) throws IOException {
    if (!Files.exists(file)) {
      return false;
    }
    try (FileChannel reader = FileChannel.open(file)) {
      ByteBuffer last = ByteBuffer.allocate(1);
      return reader.size() > 0 && reader.read(last, reader.size() - 1) == 1 && last.get(0) != '\n';
    }
  }

  private static void write(FileChannel target, byte[] bytes) throws IOException {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    while (buffer.hasRemaining()) {
      target.write(buffer);
    }
  }

  @Override
  public void close() throws IOException {
    FileChannel open = channel;
    channel = null;
    if (open != null) {
      open.close();
    }
  }
}
