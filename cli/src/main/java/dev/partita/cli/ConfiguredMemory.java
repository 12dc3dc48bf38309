package dev.partita.cli;

import dev.partita.server.setting.Settings;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * Prints the {@code memory} of a configuration file. The launcher needs it to size the heap, and
 * must read the file exactly as the server does.
 */
public final class ConfiguredMemory {
  private ConfiguredMemory() {}

  /** Takes the file's name. Prints nothing if the file is invalid: the server reports that. */
  public static void main(String[] arguments) {
    try {
      FileValue memory = ConfigurationFile.read(Path.of(arguments[0])).get(Settings.MEMORY_KEY);
      System.out.println(memory == null ? "" : memory.text());
    } catch (ConfigurationException | InvalidPathException | FileValue.AmbiguousException invalid) {
      System.out.println();
    }
  }
}
