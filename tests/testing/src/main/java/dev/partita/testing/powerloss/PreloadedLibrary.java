package dev.partita.testing.powerloss;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * A library in C that changes what a process sees of its system. The process loads it because the
 * environment variable {@code LD_PRELOAD} names it.
 */
public final class PreloadedLibrary {
  private static final long COMPILE_SECONDS_MAX = 60;

  private PreloadedLibrary() {}

  /** Whether this machine supports it: Linux with a C compiler called {@code cc}. */
  public static boolean isAvailable() {
    if (!System.getProperty("os.name").toLowerCase(Locale.ROOT).equals("linux")) {
      return false;
    }
    for (String place : Objects.requireNonNullElse(System.getenv("PATH"), "").split(":", -1)) {
      if (!place.isEmpty() && Files.isExecutable(Path.of(place, "cc"))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Compiles a library.
   *
   * @param name that of the source beside this class, without {@code .c}
   * @param scratch an existing directory for the library
   * @return the library
   * @throws IOException if it cannot be compiled
   */
  public static Path compile(String name, Path scratch) throws IOException {
    Path source = scratch.resolve(name + ".c");
    try (InputStream input = PreloadedLibrary.class.getResourceAsStream(name + ".c")) {
      Files.copy(Objects.requireNonNull(input, source + " is not on the class path"), source);
    }
    Path library = scratch.resolve(name + ".so");
    Path output = scratch.resolve(name + ".txt");
    Process compiler =
        new ProcessBuilder(
                "cc",
                "-std=gnu11",
                "-O1",
                "-Wall",
                "-Wextra",
                "-Werror",
                "-shared",
                "-fPIC",
                "-o",
                library.toString(),
                source.toString(),
                "-ldl",
                "-lpthread")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      if (!compiler.waitFor(COMPILE_SECONDS_MAX, TimeUnit.SECONDS)) {
        compiler.destroyForcibly();
        throw new IOException("cc did not end within " + COMPILE_SECONDS_MAX + " s");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while compiling", e);
    }
    if (compiler.exitValue() != 0) {
      throw new IOException("cc refused " + name + ".c: " + Files.readString(output));
    }
    return library;
  }
}
