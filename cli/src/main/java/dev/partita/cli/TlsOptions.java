package dev.partita.cli;

import dev.partita.access.audit.AuditSettings;
import dev.partita.http.tls.TlsFiles;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the settings of TLS and of the audit log that depend on each other. */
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
}
