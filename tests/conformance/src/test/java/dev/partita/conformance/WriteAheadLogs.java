package dev.partita.conformance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** The write-ahead logs of a single server, for tests that damage them. */
public final class WriteAheadLogs {
  private WriteAheadLogs() {}

  /** The log with the most bytes of records. */
  public static Path largest(Path dataDirectory) throws IOException {
    try (Stream<Path> files = Files.walk(dataDirectory)) {
      return files
          .filter(path -> path.toString().endsWith(".log"))
          .max(Comparator.comparingInt(WriteAheadLogs::recordBytes))
          .orElseThrow();
    }
  }

  /** The length of a log without the zeros that pad it. */
  public static int recordBytes(Path log) {
    try {
      byte[] bytes = Files.readAllBytes(log);
      int length = bytes.length;
      while (length > 0 && bytes[length - 1] == 0) {
        length--;
      }
      return length;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
