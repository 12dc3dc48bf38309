package dev.partita.base;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Properties;

/** The version of this build. */
public final class Version {
  private static final String FILE = "version.properties";

  private Version() {}

  /** The version, such as {@code 1.2.0}. */
  public static String text() {
    Properties properties = new Properties();
    try (InputStream in = Version.class.getResourceAsStream(FILE)) {
      if (in == null) {
        throw new IOException(FILE + " is not in the jar");
      }
      properties.load(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return properties.getProperty("version", "unknown");
  }

  /**
   * The git commit of this build: its hash, followed by {@code -modified} if the sources differed
   * from it, or by {@code -archive} if they came from a source archive and could not be compared.
   * It is {@code unknown} for other sources, and for classes outside a distribution.
   */
  public static String commit() {
    return Commit.TEXT;
  }

  /** Read once and on demand, because the search may open every jar. */
  private static final class Commit {
    static final String TEXT = read();

    private static String read() {
      try (InputStream in = Version.class.getResourceAsStream("commit.txt")) {
        return in == null
            ? "unknown"
            : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
