package dev.partita.junit;

import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a Java that can run the server; the tests themselves may run on an older one. */
final class JavaLocator {
  private static final int VERSION_MIN = 25;
  private static final Pattern MAJOR_VERSION = Pattern.compile("\"?(\\d{1,4})");
  private static final List<String> INSTALLATIONS =
      List.of(
          "/usr/lib/jvm",
          "/usr/java",
          "/opt",
          "/opt/java",
          "/opt/homebrew/opt",
          "/Library/Java/JavaVirtualMachines",
          "C:\\Program Files\\Java",
          "C:\\Program Files\\Eclipse Adoptium");
  private static final List<String> USER_INSTALLATIONS =
      List.of(".sdkman/candidates/java", ".jdks", ".m2/jdks", ".gradle/jdks");
  private static final List<String> HOMES =
      List.of("", "Contents/Home", "libexec/openjdk.jdk/Contents/Home");

  private final Map<String, String> environment;
  private final Properties properties;

  JavaLocator(Map<String, String> environment, Properties properties) {
    this.environment = environment;
    this.properties = properties;
  }

  /** Returns the {@code java} executable. A Java that the user named is never replaced. */
  Path find() throws IOException {
    String named = named();
    for (Path home : named.isEmpty() ? candidates() : List.of(Path.of(named))) {
      Path java = home.resolve(File.separatorChar == '\\' ? "bin/java.exe" : "bin/java");
      if (Files.isExecutable(java) && version(home) >= VERSION_MIN) {
        return java;
      }
    }
    throw new IOException(
        (named.isEmpty() ? "Found no Java 25 or newer" : named + " is not Java 25 or newer")
            + ". Partita's server needs one: install it (https://adoptium.net) and set"
            + " PARTITA_JAVA_HOME or -Dpartita.java.home to its directory, or add this platform's"
            + " partita-runtime to the test class path");
  }

  /** The Java home that the user has set; empty if there is none. */
  String named() {
    return properties.getProperty(
        "partita.java.home", environment.getOrDefault("PARTITA_JAVA_HOME", ""));
  }

  private List<Path> candidates() {
    List<Path> homes = new ArrayList<>(List.of(Path.of(properties.getProperty("java.home"))));
    // GitHub's runners have JAVA_HOME_25_X64 and similar.
    environment.forEach((name, value) -> {
      if (name.startsWith("JAVA_HOME")) {
        homes.add(Path.of(value));
      }
    });
    Path user = Path.of(properties.getProperty("user.home"));
    Stream.concat(
            USER_INSTALLATIONS.stream().map(user::resolve), INSTALLATIONS.stream().map(Path::of))
        .flatMap(directory -> children(directory).stream())
        .forEach(installation -> HOMES.forEach(home -> homes.add(installation.resolve(home))));
    return homes;
  }

  private static List<Path> children(Path directory) {
    try (Stream<Path> children = Files.list(directory)) {
      return children.sorted().toList();
    } catch (IOException missing) {
      return List.of();
    }
  }

  private static int version(Path home) {
    Properties release = new Properties();
    try (Reader reader = Files.newBufferedReader(home.resolve("release"))) {
      release.load(reader);
    } catch (IOException | IllegalArgumentException unreadable) {
      return 0;
    }
    Matcher major = MAJOR_VERSION.matcher(release.getProperty("JAVA_VERSION", ""));
    return major.lookingAt() ? Integer.parseInt(major.group(1)) : 0;
  }
}
