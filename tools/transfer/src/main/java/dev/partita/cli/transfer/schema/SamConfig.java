package dev.partita.cli.transfer.schema;

import dev.partita.client.JsonTree;
import dev.partita.itemfile.TextReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the stack's name from the configuration of the SAM CLI, for its default environment. */
final class SamConfig {
  private static final List<String> COMMANDS = List.of("deploy", "global");

  private SamConfig() {}

  /** Null if there is no configuration beside the template, or it names no stack. */
  static @Nullable String stackName(Path template) throws IOException {
    Path directory = template.resolveSibling(".").normalize();
    if (directory.endsWith(".aws-sam/build")) {
      directory = directory.resolve("../..").normalize();
    }
    for (String extension : List.of("toml", "yaml", "yml")) {
      Path file = directory.resolve("samconfig." + extension);
      if (Files.isRegularFile(file)) {
        String text = TextReader.readAll(file, null, SchemaFile.CHARS_MAX);
        return nameIn(extension.equals("toml") ? toml(text) : Project.in(file, () -> yaml(text)));
      }
    }
    return null;
  }

  private static @Nullable String nameIn(Map<String, String> settings) throws IOException {
    for (String command : COMMANDS) {
      String name = settings.get(key(command));
      if (name != null && !name.matches("[A-Za-z][A-Za-z0-9-]{0,127}")) {
        throw new IOException(
            "samconfig's stack_name must have letters, digits and hyphens, not " + name);
      } else if (name != null) {
        return name;
      }
    }
    return null;
  }

  private static String key(String command) {
    return "default." + command + ".parameters.stack_name";
  }

  /** The values on one line, by their dotted keys. A stack's name needs no more of TOML. */
  private static Map<String, String> toml(String text) {
    Map<String, String> settings = new HashMap<>();
    String table = "";
    for (String line : text.lines().toList()) {
      String[] parts = line.replaceFirst("#.*", "").split("=", 2);
      String key = parts[0].replaceAll("[\\s\"']", "");
      if (parts.length == 2 && key.endsWith("stack_name")) {
        settings.put(table + key, VariableSyntax.unquoted(parts[1].strip()));
      } else if (key.matches("\\[[\\w.-]{1,200}]")) {
        table = key.substring(1, key.length() - 1) + ".";
      }
    }
    return settings;
  }

  private static Map<String, String> yaml(String text) throws IOException {
    Map<String, String> settings = new HashMap<>();
    for (JsonTree document : YamlDocuments.parse(text, /* isIncluded= */ false, _ -> {})) {
      for (String command : COMMANDS) {
        JsonTree name = document.get("default").get(command).get("parameters").get("stack_name");
        if (name.isThere()) {
          settings.put(key(command), name.text());
        }
      }
    }
    return settings;
  }
}
