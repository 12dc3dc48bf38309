package dev.partita.lab.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What all processes have written to a disk. A process's own count charges whole folios, which is
 * many times too much for a log that is synced after each write.
 */
public final class DeviceWrites {
  private static final Path STATISTICS = Path.of("/proc/diskstats");
  private static final int SECTORS_WRITTEN_FIELD = 9;
  private static final int SECTOR_BYTES = 512;

  private DeviceWrites() {}

  /** The bytes since the boot; NaN unless {@code directory} is on a block device of Linux. */
  public static double bytes(Path directory) throws IOException {
    return Files.exists(STATISTICS)
        ? bytes(Files.readAllLines(STATISTICS), (Long) Files.getAttribute(directory, "unix:dev"))
        : Double.NaN;
  }

  /** The device's number is encoded as by makedev(3). */
  static double bytes(List<String> statistics, long device) {
    long major = (device >> 8) & 0xfff;
    long minor = (device & 0xff) | ((device >> 12) & 0xfff00);
    return statistics.stream()
        .map(line -> line.strip().split("\\s+"))
        .filter(fields -> Long.parseLong(fields[0]) == major && Long.parseLong(fields[1]) == minor)
        .mapToDouble(fields -> Double.parseDouble(fields[SECTORS_WRITTEN_FIELD]) * SECTOR_BYTES)
        .findFirst()
        .orElse(Double.NaN);
  }
}
