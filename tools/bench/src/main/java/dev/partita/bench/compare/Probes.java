package dev.partita.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.client.JsonTree;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks the servers about their state. */
final class Probes {
  private static final int TIMEOUT_MILLIS = 30_000;
  private static final int RESPONSE_BYTES_MAX = 16 << 20;
  private static final String LOG_ROUNDS = "partita_group_log_round_seconds_count";

  private Probes() {}

  /** Throws unless a Partita node is ready. */
  static void requireReady(URI node) throws IOException {
    fetch(node.resolve("/_partita/health/ready"), null);
  }

  /** The node that leads etcd; throws if none does. */
  static URI etcdLeader(List<URI> nodes) throws IOException {
    for (URI node : nodes) {
      JsonTree status = JsonTree.parse(fetch(node.resolve("/v3/maintenance/status"), "{}"));
      JsonTree leader = status.get("leader");
      if (leader.isThere() && leader.equals(status.get("header").get("member_id"))) {
        return node;
      }
    }
    throw new IOException("etcd has no leader");
  }

  /** The log entries that the leaders on Partita's nodes have written. */
  static long logEntries(List<URI> nodes) throws IOException {
    double sum = 0;
    for (URI node : nodes) {
      sum +=
          new String(fetch(node.resolve("/_partita/metrics"), null), UTF_8)
              .lines()
              .filter(line -> line.startsWith(LOG_ROUNDS))
              .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
              .sum();
    }
    return (long) sum;
  }

  /** A GET, or a POST of {@code body}. */
  private static byte[] fetch(URI uri, @Nullable String body) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    try {
      connection.setConnectTimeout(TIMEOUT_MILLIS);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      if (body != null) {
        connection.setDoOutput(true);
        connection.setRequestProperty("Content-Type", "application/json");
        try (OutputStream out = connection.getOutputStream()) {
          out.write(body.getBytes(UTF_8));
        }
      }
      try (InputStream in = connection.getInputStream()) {
        return in.readNBytes(RESPONSE_BYTES_MAX);
      }
    } finally {
      connection.disconnect();
    }
  }
}
