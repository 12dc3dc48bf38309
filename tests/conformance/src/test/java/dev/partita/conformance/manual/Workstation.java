package dev.partita.conformance.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.cli.CommandHost;
import dev.partita.conformance.ProgramClasses;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A reader's working directory and programs. Starting a JVM or importing the AWS CLI costs much
 * more than most commands, so {@code partita} and {@code aws} pass them to resident processes.
 */
final class Workstation implements AutoCloseable {
  static final String JAVA =
      "'%s/bin/java' '%s' "
          .formatted(System.getProperty("java.home"), String.join("' '", ProgramClasses.options()));

  private final Path root;
  private final Path directory;
  private final Path programs;
  private final List<Process> residents = new ArrayList<>();

  Workstation(Path root) throws IOException {
    this.root = root;
    directory = Files.createDirectory(root.resolve("work"));
    programs = Files.createDirectory(root.resolve("bin"));
    Path script = root.resolve("resident.py");
    try (InputStream source = Workstation.class.getResourceAsStream("/manual/resident.py")) {
      Files.copy(source, script);
    }
    Process jvm = start("exec " + JAVA + CommandHost.class.getName() + " ../partita");
    // The wrappers of version managers take longer than Python itself.
    String python = firstLine(start("python3 -c 'import sys; print(sys.executable)'"));
    String call = "'%s' -IS '%s' call '%s'/".formatted(python, script, root);
    // Version 2 of the AWS CLI is not a Python package and runs as it is.
    if (firstLine(start("exec '%s' '%s' aws ../aws".formatted(python, script))).equals("ready")) {
      install("aws", "exec " + call + "aws \"$@\"\n");
    }
    assertEquals("ready", firstLine(jvm));
    // A command that needs signals, file descriptors, input or another directory gets a new JVM.
    install(
        "partita",
        """
        case $1 in admin|advise|backup|cert|demo|heat|iam|import|regions|requests|sql)
          if [ /dev/stdin -ef /dev/null ] && [ . -ef '%s' ]; then exec %s "$@"; fi
        esac
        exec %s dev.partita.cli.PartitaCommand "$@"
        """
            .formatted(directory, call + "partita", JAVA));
  }

  private Process start(String command) throws IOException {
    ProcessBuilder builder = builder(List.of("sh", "-c", command));
    Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    residents.add(process);
    return process;
  }

  private static String firstLine(Process process) {
    return process.inputReader().lines().findFirst().orElse("");
  }

  private void install(String name, String script) throws IOException {
    Path program = Files.writeString(programs.resolve(name), "#!/bin/sh\n" + script);
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
  }

  /** The working directory of all sessions, since a JVM cannot change its own. */
  Path directory() {
    return directory;
  }

  Path launcher() {
    return programs.resolve("partita");
  }

  /** Returns a new name of the working directory. */
  Path alias() throws IOException {
    return Files.createSymbolicLink(
        Files.createTempDirectory(root, "alias").resolve("work"), directory);
  }

  ProcessBuilder builder(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    Map<String, String> environment = builder.environment();
    // No example may find the developer's AWS account or another server.
    environment.keySet().removeIf(name -> name.matches("(AWS|PARTITA)_.*"));
    environment.put("AWS_CONFIG_FILE", directory.resolve("absent").toString());
    environment.put("AWS_SHARED_CREDENTIALS_FILE", directory.resolve("absent").toString());
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    environment.put("PATH", programs + ":" + environment.get("PATH"));
    return builder;
  }

  @Override
  public void close() {
    for (Process resident : residents) {
      resident.descendants().forEach(ProcessHandle::destroyForcibly);
      resident.destroyForcibly().onExit().join();
    }
  }
}
