package dev.partita.server;

import dev.partita.server.access.AccessFiles;
import dev.partita.server.setting.Settings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Tells a server that its operator has opened from one that is open only by default. */
public final class AuthChoice {
  private AuthChoice() {}

  /** Whether a server has a data directory and does not stand in for DynamoDB Local. */
  static boolean keepsData(NodeConfiguration node) {
    return node.dataDirectory() != null && !node.get(Settings.DYNAMODB_LOCAL);
  }

  /** The settings that need a choice of {@code auth}, unless the stored mode is the strictest. */
  public static List<String> errors(NodeConfiguration node) {
    List<String> errors = new ArrayList<>();
    if (keepsData(node) && node.access().mode() == null && isBeyondLoopback(node.host())) {
      errors.add(
          "host "
              + node.host()
              + " is reachable from other machines, so choose who may use the data:"
              + " --auth required (PARTITA_AUTH=required) for users with keys, or"
              + " --auth open (PARTITA_AUTH=open) for everyone who can reach the port");
    }
    if (node.audit() != null && node.access().mode() == null) {
      errors.add("audit-log needs auth: an open server records no requests for data");
    }
    Path data = node.dataDirectory();
    return errors.isEmpty() || data == null || !AccessFiles.requiresSignatures(data)
        ? errors
        : List.of();
  }

  /** False for a name that cannot be resolved, on which no server can listen. */
  public static boolean isBeyondLoopback(String host) {
    InetAddress address = new InetSocketAddress(host, 0).getAddress();
    return address != null && !address.isLoopbackAddress();
  }
}
