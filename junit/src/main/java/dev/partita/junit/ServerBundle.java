package dev.partita.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Unpacks the server in this jar, and the Java in partita-runtime, once per version. */
final class ServerBundle {
  private static final String PREFIX = "server-";
  private static final Duration UNUSED_MAX = Duration.ofDays(7);

  /** The names that this class creates. The cache may be a directory with other files. */
  private static final Pattern OWN_NAME =
      Pattern.compile(PREFIX + "[0-9a-f]{16}-(linux|macos|windows)-[\\w-]+");

  private ServerBundle() {}

  /** Returns the directory of the server, and deletes versions that were not used for a week. */
  static Path unpack(Path cache) throws IOException {
    return unpack(cache, "server.zip", "");
  }

  /** Whether partita-runtime for this platform is on the class path. */
  static boolean hasJava() {
    try {
      return ServerBundle.class.getResource(javaZip()) != null;
    } catch (IOException unknownPlatform) {
      return false;
    }
  }

  /** Returns the {@code java} executable of partita-runtime. */
  static Path unpackJava(Path cache) throws IOException {
    return unpack(cache, javaZip(), "-java").resolve("bin/java");
  }

  private static String javaZip() throws IOException {
    return "java-" + platform() + ".zip";
  }

  private static Path unpack(Path cache, String zip, String suffix) throws IOException {
    String version;
    try (InputStream checksum = resource(zip + ".sha256")) {
      version = new String(checksum.readNBytes(16), UTF_8);
    }
    Path directory = cache.resolve(PREFIX + version + "-" + platform() + suffix);
    if (!Files.isDirectory(directory)) {
      Path partial =
          Files.createTempDirectory(Files.createDirectories(cache), directory.getFileName() + "-");
      try {
        extract(zip, partial);
        Files.move(partial, directory, StandardCopyOption.ATOMIC_MOVE);
      } catch (IOException e) {
        delete(partial);
        // Another JVM may have been faster.
        if (!Files.isDirectory(directory)) {
          throw new IOException(
              "failed to unpack Partita into " + cache + "; -Dpartita.cache selects another", e);
        }
      }
    }
    deleteUnused(cache, directory);
    return directory;
  }

  /** The name of the directory with this machine's native libraries. */
  static String platform() throws IOException {
    String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
    String processor = System.getProperty("os.arch");
    boolean isArm = processor.equals("aarch64");
    boolean isIntel = processor.equals("amd64") || processor.equals("x86_64");
    if (system.startsWith("linux") && (isArm || isIntel)) {
      return isArm ? "linux-aarch_64" : "linux-x86_64";
    }
    if (system.startsWith("mac") && isArm) {
      return "macos-aarch_64";
    }
    if (system.startsWith("windows") && isIntel) {
      return "windows-x86_64";
    }
    throw new IOException("Partita has no native libraries for " + system + " on " + processor);
  }

  private static void extract(String archive, Path directory) throws IOException {
    String natives = "lib/native/" + platform() + "/";
    try (ZipInputStream zip = new ZipInputStream(new BufferedInputStream(resource(archive)))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        String name = entry.getName();
        if (!entry.isDirectory() && (!name.startsWith("lib/native/") || name.startsWith(natives))) {
          Path file = directory.resolve(name);
          Files.createDirectories(file.getParent());
          Files.copy(zip, file);
          if (name.startsWith("bin/") || name.equals("lib/jspawnhelper")) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
          }
        }
      }
    }
  }

  private static InputStream resource(String name) throws IOException {
    InputStream stream = ServerBundle.class.getResourceAsStream(name);
    if (stream == null) {
      throw new IOException("partita-junit contains no server; build it with mvn package");
    }
    return stream;
  }

  /** Deletes the old servers in {@code cache}, including partly unpacked ones. */
  static void deleteUnused(Path cache, Path used) {
    Instant now = Instant.now();
    try (DirectoryStream<Path> versions = Files.newDirectoryStream(cache, PREFIX + "*")) {
      Files.setLastModifiedTime(used, FileTime.from(now));
      for (Path version : versions) {
        String name = version.getFileName().toString();
        if (OWN_NAME.matcher(name).matches()
            && Files.getLastModifiedTime(version).toInstant().isBefore(now.minus(UNUSED_MAX))) {
          // Renamed first, so that an interrupted deletion is never taken for a whole server.
          delete(Files.move(version, cache.resolve(name + "-" + System.nanoTime())));
        }
      }
    } catch (IOException e) {
      System.err.println("partita: failed to clean " + cache + ": " + e);
    }
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
