package dev.partita.server.memory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** The resident memory of this process. */
public final class ResidentMemory {
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final String FIELD = "\nVmRSS:";

  private ResidentMemory() {}

  /** Empty if the system does not report it. */
  public static OptionalLong bytes() {
    String status;
    try {
      status = Files.readString(STATUS, ISO_8859_1);
    } catch (IOException missing) {
      return OptionalLong.empty();
    }
    int field = status.indexOf(FIELD);
    if (field < 0) {
      return OptionalLong.empty();
    }
    String kibibytes = status.substring(field + FIELD.length(), status.indexOf("kB", field));
    return OptionalLong.of(Long.parseLong(kibibytes.strip()) << 10);
  }
}
