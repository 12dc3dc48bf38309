package dev.partita.conformance.storm;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;

/**
 * The program as users install it: the launchers of the distribution, but with a single jar that
 * refers to the class path of the tests.
 */
public final class Installation {
  private static final Path DISTRIBUTION = Path.of("..", "..", "cli", "src", "distribution");
  private static final List<String> LAUNCHERS =
      List.of(
          "bin/partita",
          "lib/find-java.sh",
          "lib/java-options.sh",
          "lib/memory.sh",
          "lib/collector.sh");

  private final Path directory;

  private Installation(Path directory) {
    this.directory = directory;
  }

  /** Installs it in a new directory. */
  public static Installation in(Path directory) throws IOException {
    for (String launcher : LAUNCHERS) {
      Path target = directory.resolve(launcher);
      Files.createDirectories(target.getParent());
      Files.copy(DISTRIBUTION.resolve(launcher), target);
    }
    Files.setPosixFilePermissions(
        directory.resolve("bin/partita"), PosixFilePermissions.fromString("rwxr-xr-x"));
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath());
    try (OutputStream jar = Files.newOutputStream(directory.resolve("lib/partita.jar"))) {
      new JarOutputStream(jar, manifest).close();
    }
    return new Installation(directory);
  }

  private static String classPath() {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(entry -> !entry.isEmpty())
        .map(entry -> Path.of(entry).toUri().toString())
        .collect(Collectors.joining(" "));
  }

  Path launcher() {
    return directory.resolve("bin/partita");
  }

  /**
   * The command that starts a server on a free port.
   *
   * @param openFilesMax the limit set with {@code ulimit -n}
   */
  public ProcessBuilder start(int openFilesMax, List<String> options) {
    String script = "ulimit -n " + openFilesMax + " && exec sh \"$0\" start --port 0 \"$@\"";
    ProcessBuilder command = new ProcessBuilder("sh", "-c", script);
    command.command().add(launcher().toString());
    command.command().addAll(options);
    command.environment().keySet().removeIf(name -> name.startsWith("PARTITA_"));
    command.environment().put("PARTITA_JAVA_HOME", System.getProperty("java.home"));
    return command;
  }
}
