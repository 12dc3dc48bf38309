package dev.partita.cli;

import dev.partita.access.audit.AuditSettings;
import dev.partita.access.identity.AuthMode;
import dev.partita.http.tls.TlsFiles;
import dev.partita.server.NodeConfiguration;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The settings of TLS and of the audit log, and what a starting server says about them. */
final class TlsOptions {
  private TlsOptions() {}

  /** Null without TLS. */
  static @Nullable TlsFiles tls(
      @Nullable Path certificate, @Nullable Path key, List<String> errors) {
    if ((certificate == null) != (key == null)) {
      errors.add("tls-cert and tls-key must be set together");
    }
    return certificate == null || key == null ? null : new TlsFiles(certificate, key);
  }

  /** Null without an audit log. */
  static @Nullable AuditSettings audit(
      @Nullable Path file, long bytesMax, boolean hasSize, List<String> errors) {
    if (file == null && hasSize) {
      errors.add("audit-log-size needs audit-log");
    }
    return file == null ? null : new AuditSettings(file, bytesMax);
  }

  /** Names the audit log and the certificate. */
  static void greet(PrintWriter out, NodeStarter.RunningNode node, NodeConfiguration settings) {
    AuditSettings audit = settings.audit();
    if (audit != null) {
      out.println(
          "audit "
              + audit.file()
              + (node.authMode() == AuthMode.OPEN
                  ? " stays empty while the server is open; see --auth"
                  : ""));
    }
    TlsFiles tls = settings.tls();
    if (tls != null) {
      out.println("tls   " + tls.certificate() + "; for a private authority, set AWS_CA_BUNDLE");
    }
  }
}
