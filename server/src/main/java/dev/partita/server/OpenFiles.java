package dev.partita.server;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Divides the number of files that the system allows this process to open. A connection counts as a
 * file. A store that cannot open its next log halts the node, so connections must never use up the
 * limit.
 *
 * @param max the total limit, including connections
 */
record OpenFiles(long max) {
  static final int CONNECTIONS_MAX = 20_000;

  /**
   * For the program itself, logs, files that are being written, connections being refused, and up
   * to 176 connections to the object store.
   */
  private static final int OTHER_FILES = 528;

  /** Below this number of remaining files, data files get a third of them. */
  private static final int DATA_FILES_SCARCE = 4_096;

  private static final int MIN = 64;
  private static final long UNLIMITED = 1 << 20;
  private static final Path LINUX = Path.of("/proc/self/limits");
  private static final Pattern LINUX_MAX = Pattern.compile("Max open files +([0-9]{1,18}) ");

  /** The current limit of the system. */
  static OpenFiles ofProcess() {
    try {
      Matcher matcher = LINUX_MAX.matcher(Files.readString(LINUX));
      return new OpenFiles(matcher.find() ? Long.parseLong(matcher.group(1)) : UNLIMITED);
    } catch (IOException notLinux) {
      // Loading the management classes takes tens of milliseconds.
      return new OpenFiles(
          ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
              ? system.getMaxFileDescriptorCount()
              : UNLIMITED);
    }
  }

  /** The maximum number of connections. */
  int connections() {
    long left = max - OTHER_FILES;
    return Math.clamp(left - Math.min(left / 3, DATA_FILES_SCARCE), MIN, CONNECTIONS_MAX);
  }

  /** The maximum number of open data files of all stores together. */
  int dataFiles() {
    return Math.clamp(max - OTHER_FILES - connections(), MIN, Integer.MAX_VALUE);
  }
}
