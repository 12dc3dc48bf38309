package dev.partita.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.zip.CRC32C;

/**
 * A text file of one line, with its checksum on the second line. It is replaced as a whole: a
 * reader finds the old or the new text, also after power loss.
 */
public final class ChecksummedFile {
  private static final int BYTES_MAX = 4096;

  private ChecksummedFile() {}

  /** Writes {@code line} to a temporary file, forces it to disk and renames it to {@code file}. */
  public static void write(Path file, String line) throws IOException {
    replace(file, (line + "\n" + checksumLine(line) + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Atomically and durably replaces a file whose content has its own format. */
  public static void replace(Path file, byte[] text) throws IOException {
    Path fresh = file.resolveSibling(file.getFileName() + ".new");
    try (FileChannel channel =
        FileChannel.open(
            fresh,
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.TRUNCATE_EXISTING)) {
      ByteBuffer buffer = ByteBuffer.wrap(text);
      while (buffer.hasRemaining()) {
        channel.write(buffer);
      }
      channel.force(true);
    }
    Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    Directories.forceParent(file);
  }

  /**
   * Reads the line that {@link #write} wrote.
   *
   * @throws DamagedFileException if the file contains anything else
   */
  public static String read(Path file) throws IOException {
    byte[] bytes;
    try (var input = Files.newInputStream(file)) {
      bytes = input.readNBytes(BYTES_MAX);
    }
    String text = new String(bytes, StandardCharsets.UTF_8);
    int end = text.indexOf('\n');
    if (end < 0 || !text.substring(end + 1).equals(checksumLine(text.substring(0, end)) + "\n")) {
      throw new DamagedFileException(
          file.toString(), 0, "its text does not match its checksum", null);
    }
    return text.substring(0, end);
  }

  private static String checksumLine(String line) {
    CRC32C checksum = new CRC32C();
    checksum.update(line.getBytes(StandardCharsets.UTF_8));
    return String.format(Locale.ROOT, "crc32c=%08x", checksum.getValue());
  }
}
