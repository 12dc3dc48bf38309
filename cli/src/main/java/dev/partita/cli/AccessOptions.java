package dev.partita.cli;

import dev.partita.access.identity.AuthMode;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/** What a starting server says about access control. */
final class AccessOptions {
  private AccessOptions() {}

  /** Says who can use the server. */
  static void greet(PrintWriter out, NodeStarter.RunningNode node) {
    InetSocketAddress address = node.address();
    AuthMode mode = node.authMode();
    Path credentials = node.credentialsFile();
    if (mode != AuthMode.OPEN) {
      out.println(
          mode == AuthMode.REQUIRED
              ? "auth  required: every request needs a valid signature and a policy that allows it"
              : "auth  warn: requests that --auth required would refuse are logged and served");
      if (credentials != null && Files.exists(credentials)) {
        out.println("      the administrator's key is in " + credentials);
      }
    }
    if (mode == AuthMode.REQUIRED) {
      return;
    }
    if (address.getAddress().isLoopbackAddress()) {
      out.println("open  to this machine only; --host changes that");
      return;
    }
    String rule = "!".repeat(80);
    out.println(rule);
    out.println("open  to everyone who can reach this machine on port " + address.getPort() + ":");
    out.println("      WARNING: they can read, change and delete all data. To close the server:");
    out.println("      partita start --auth required    (or PARTITA_AUTH=required)");
    out.println(rule);
  }

  /** The beginning of the example command, which sets its credentials; indented. */
  static String exampleCredentials(NodeStarter.RunningNode node) {
    return node.authMode() == AuthMode.OPEN
        ? "      AWS_ACCESS_KEY_ID=partita AWS_SECRET_ACCESS_KEY=partita"
        // Exported keys, such as those of the tutorial, would override the file.
        : "      unset AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY AWS_SESSION_TOKEN\n"
            + "      AWS_SHARED_CREDENTIALS_FILE="
            + node.credentialsFile();
  }
}
