package dev.partita.server.admin;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** The HTTP connections and open files of the process, with their limits. */
final class ConnectionMetrics {
  private ConnectionMetrics() {}

  static void write(MetricsText text, int connections, int connectionsMax) {
    text.gauge("partita_http_connections", "Open connections of HTTP clients.", connections);
    text.gauge("partita_http_connections_max", "Limit of HTTP connections.", connectionsMax);
    UnixOperatingSystemMXBean system =
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            ? unix
            : null;
    String open = "partita_open_files";
    text.gauge(open, "Open files of the process, including connections.");
    if (system != null) {
      try {
        text.sample(open, system.getOpenFileDescriptorCount());
      } catch (InternalError exhausted) {
        // Counting opens a directory, which fails at the limit. The other metrics must not be lost.
      }
    }
    String max = "partita_open_files_max";
    text.gauge(max, "Limit of open files.");
    if (system != null) {
      text.sample(max, system.getMaxFileDescriptorCount());
    }
  }
}
