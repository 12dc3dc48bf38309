package dev.partita.cli.functions;

import dev.partita.cli.transfer.FileErrors;
import dev.partita.cli.transfer.schema.LambdaFunction;
import dev.partita.cli.transfer.schema.Project;
import dev.partita.storage.Directories;
import dev.partita.triggers.ReloadingFunction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The functions of a template, which is read again when one of its files changes. Thread-safe. */
final class TemplateFunctions implements AutoCloseable {
  private final Path source;
  private final Project.Options options;
  private final Consumer<String> report;

  /** The files into which inline code was written, by function. */
  private final Map<String, Path> inlineFiles = new HashMap<>();

  private Project project;
  private List<LambdaFunction> functions;
  private Map<Path, String> versions;

  TemplateFunctions(Path source, Project.Options options, Consumer<String> report)
      throws IOException {
    this.source = source;
    this.options = options;
    this.report = report;
    this.project = new Project(options, report);
    this.functions = project.readFunctions(source);
    this.versions = versions(project.files());
  }

  /** Reports the variables and parameters that have no effect. */
  static void warn(
      Project project,
      List<LambdaFunction> functions,
      Map<String, String> environment,
      Consumer<String> report) {
    functions.forEach(function -> FunctionVariables.warn(function, environment, report));
    project
        .unusedParameters()
        .forEach(name -> report.accept("no function uses the parameter " + name));
  }

  /** The functions that read a stream, among those that the keys name. */
  synchronized List<LambdaFunction> streamHandlers(List<String> keys) throws IOException {
    List<LambdaFunction> handlers = new ArrayList<>();
    for (LambdaFunction function : LambdaFunction.select(functions, keys)) {
      if (!function.mappings().isEmpty()) {
        handlers.add(function);
      } else if (!keys.isEmpty()) {
        throw new IOException(function.path() + " reads no stream of a table");
      }
    }
    if (handlers.isEmpty()) {
      throw new IOException(source + " has no function that reads the stream of a table");
    }
    warn(project, handlers, options.environment(), report);
    return handlers;
  }

  private static Map<Path, String> versions(Set<Path> files) {
    return files.stream().collect(Collectors.toMap(file -> file, ReloadingFunction::version));
  }

  /** The present definition of a function. */
  synchronized LambdaFunction current(String path) throws IOException {
    Map<Path, String> now = versions(versions.keySet());
    if (!now.equals(versions)) {
      versions = now;
      readAgain();
    }
    return functions.stream()
        .filter(function -> function.path().equals(path))
        .findFirst()
        .orElseThrow(() -> new IOException(path + " is no longer in " + source));
  }

  private void readAgain() {
    Project next = new Project(options, _ -> {});
    try {
      List<LambdaFunction> read = next.readFunctions(source);
      if (!mappings(read).equals(mappings(functions))) {
        report.accept("warning: the event source mappings have changed; restart to apply them");
      }
      project = next;
      functions = read;
      versions = versions(next.files());
    } catch (IOException failed) {
      // An editor or the CDK may be writing it right now.
      report.accept("warning: keeping the previous template: " + FileErrors.message(failed));
    }
  }

  private static List<LambdaFunction.Mapping> mappings(List<LambdaFunction> functions) {
    return functions.stream().flatMap(function -> function.mappings().stream()).toList();
  }

  /** The directory with a function's code. */
  synchronized Path directory(LambdaFunction function) throws IOException {
    String inline = function.settings().get("InlineCode");
    Path code = function.code();
    if (inline == null) {
      if (code == null || !Files.isDirectory(code)) {
        throw new IOException(
            "its code must be inline or in a local directory"
                + (code == null ? "" : ", not " + code));
      }
      return code;
    }
    Path file = inlineFiles.get(function.path());
    if (file == null) {
      boolean isPython = function.settings().getOrDefault("Runtime", "").startsWith("python");
      file = Files.createTempDirectory("partita").resolve(isPython ? "index.py" : "index.cjs");
      inlineFiles.put(function.path(), file);
    }
    if (!Files.exists(file) || !Files.readString(file).equals(inline)) {
      Files.writeString(file, inline);
    }
    return Objects.requireNonNull(file.getParent());
  }

  @Override
  public synchronized void close() throws IOException {
    for (Path file : inlineFiles.values()) {
      // The directory is also the handler's working directory.
      Directories.deleteTree(Objects.requireNonNull(file.getParent()));
    }
  }
}
