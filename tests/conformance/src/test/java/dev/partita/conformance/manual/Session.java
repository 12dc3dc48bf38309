package dev.partita.conformance.manual;

import dev.partita.conformance.ServerProcess;
import dev.partita.testing.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A reader's terminals: a server on a free port, and interpreters in an empty directory. */
final class Session implements AutoCloseable {
  private static final String DOCUMENTED_URL = "http://127.0.0.1:8000";

  private final Workstation workstation;
  private final Path directory;
  private final ServerProcess server;
  private final Map<List<String>, Interpreter> interpreters = new HashMap<>();

  Session(Workstation workstation, String... serverOptions) throws IOException {
    this.workstation = workstation;
    directory = workstation.directory();
    Directories.empty(directory);
    Files.createSymbolicLink(directory.resolve("partita"), workstation.launcher());
    // The pool would take a second start with the same path for a restart.
    server = ServerProcess.startPooled(workstation.alias().resolve("data"), serverOptions);
  }

  /** Runs an example and returns its output. */
  String paste(Example example) throws IOException {
    String code = example.code().replace(DOCUMENTED_URL, server.address().toString());
    return switch (example.kind()) {
      case "sh" -> run(Interpreter.SHELL, code);
      case "python" -> run(Interpreter.PYTHON, code);
      case "java" -> {
        Files.writeString(directory.resolve("Example.java"), code);
        yield run(Interpreter.SHELL, Workstation.JAVA + "Example.java");
      }
      case "sh until-interrupted" -> {
        try (Interpreter shell = start(Interpreter.SHELL)) {
          yield shell.run(code, example.expected().getLast());
        }
      }
      default -> throw new IllegalArgumentException("unknown kind of code block: " + example);
    };
  }

  private String run(List<String> command, String code) throws IOException {
    Interpreter interpreter = interpreters.get(command);
    if (interpreter == null) {
      interpreter = start(command);
      interpreters.put(command, interpreter);
    }
    return interpreter.run(code, Interpreter.DONE);
  }

  private Interpreter start(List<String> command) throws IOException {
    ProcessBuilder builder = workstation.builder(command);
    Map<String, String> environment = builder.environment();
    environment.put("AWS_ENDPOINT_URL", server.address().toString());
    if (command.equals(Interpreter.PYTHON)) {
      // A reader starts Python from the shell, with what the page has exported there.
      run(Interpreter.SHELL, "env | grep ^AWS_")
          .lines()
          .map(line -> line.split("=", 2))
          .filter(pair -> pair.length == 2)
          .forEach(pair -> environment.put(pair[0], pair[1]));
    }
    return new Interpreter(builder);
  }

  @Override
  public void close() {
    try {
      interpreters.values().forEach(Interpreter::close);
    } finally {
      server.close();
    }
  }
}
