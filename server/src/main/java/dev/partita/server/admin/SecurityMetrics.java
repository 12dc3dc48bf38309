package dev.partita.server.admin;

import dev.partita.access.audit.FileAuditLog;
import dev.partita.http.tls.ServerTls;
import org.jspecify.annotations.Nullable;

/** The Prometheus metrics of TLS for clients and of the audit log; each is null if it is off. */
public record SecurityMetrics(@Nullable ServerTls tls, @Nullable FileAuditLog audit) {

  void write(MetricsText text) {
    if (tls != null) {
      text.gauge(
          "partita_tls_certificate_days_left",
          "Days until the certificate for clients expires.",
          tls.daysLeft());
      text.gauge(
          "partita_tls_reload_failing",
          "1 while the changed certificate files cannot be used.",
          tls.problem() == null ? 0 : 1);
      counter(
          text,
          "partita_tls_handshakes_failed_total",
          "Failed TLS handshakes with clients.",
          tls.failedHandshakes());
    }
    if (audit != null) {
      counter(text, "partita_audit_records_total", "Written audit records.", audit.written());
      counter(
          text, "partita_audit_records_dropped_total", "Lost audit records.", audit.dropped());
    }
  }

  private static void counter(MetricsText text, String name, String help, long value) {
    text.counter(name, help).sample(name, value);
  }
}
