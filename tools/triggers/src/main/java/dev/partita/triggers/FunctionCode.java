package dev.partita.triggers;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A Lambda handler in a file of Python, JavaScript or TypeScript.
 *
 * @param file an absolute path
 * @param name of the function in the file
 */
record FunctionCode(Path file, String name) {
  /**
   * Finds the file for Lambda's setting Handler, such as {@code src/app.handler}.
   *
   * @param directory a real path
   * @throws IllegalArgumentException if the setting has another form
   * @throws IOException unless exactly one file fits
   */
  static FunctionCode find(String handler, Path directory) throws IOException {
    int base = handler.lastIndexOf('/') + 1;
    if (!handler.substring(base).matches("[^.]++(\\.[^.]++)++")) {
      throw new IllegalArgumentException("a handler is FILE.FUNCTION, such as app.handler");
    }
    // Python has the further dots in its module, and JavaScript in its function.
    int first = handler.indexOf('.', base);
    int last = handler.lastIndexOf('.');
    Map<String, String> candidates = new LinkedHashMap<>();
    String module = handler.substring(0, base) + handler.substring(base, last).replace('.', '/');
    candidates.put(module + ".py", handler.substring(last + 1));
    for (String extension : List.of(".js", ".mjs", ".cjs")) {
      candidates.put(handler.substring(0, first) + extension, handler.substring(first + 1));
    }
    List<FunctionCode> found = existing(candidates, directory);
    if (found.isEmpty()) {
      // Only now, because compiled JavaScript often lies beside its TypeScript.
      candidates.put(module + "/__init__.py", handler.substring(last + 1));
      for (String extension : List.of(".ts", ".mts", ".cts")) {
        candidates.put(handler.substring(0, first) + extension, handler.substring(first + 1));
      }
      found = existing(candidates, directory);
    }
    if (found.size() != 1) {
      throw new IOException(
          "handler %s needs exactly one of the files %s, but there are %d"
              .formatted(handler, String.join(", ", candidates.keySet()), found.size()));
    }
    return found.getFirst();
  }

  private static List<FunctionCode> existing(Map<String, String> candidates, Path directory) {
    List<FunctionCode> found = new ArrayList<>();
    candidates.forEach((file, name) -> {
      Path path = directory.resolve(file).normalize();
      if (Files.isRegularFile(path)) {
        found.add(new FunctionCode(path, name));
      }
    });
    return found;
  }

  /**
   * The command that loads the handler and connects to a socket. It needs files in the socket's
   * directory until the handler is loaded.
   */
  List<String> command(Path socket) throws IOException {
    boolean isPython = file.toString().endsWith(".py");
    String script;
    try (InputStream in =
        FunctionCode.class.getResourceAsStream(isPython ? "runtime.py" : "runtime.js")) {
      script = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    }
    List<String> command = new ArrayList<>();
    if (isPython) {
      command.addAll(List.of("python3", "-X", "utf8", "-u", "-c", script));
    } else {
      // With node -e, require and module would be global, even in an ES module.
      Path runtime = Files.writeString(socket.resolveSibling("runtime.cjs"), script);
      command.addAll(List.of("node", runtime.toString()));
    }
    command.addAll(List.of(socket.toString(), file.toString(), name));
    return command;
  }
}
