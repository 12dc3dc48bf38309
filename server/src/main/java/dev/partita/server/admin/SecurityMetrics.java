package dev.partita.server.admin;

import dev.partita.access.audit.FileAuditLog;
import dev.partita.http.tls.ServerTls;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The Prometheus metrics of TLS for clients and of the audit log; each is null if it is off. */
public record SecurityMetrics(@Nullable ServerTls tls, @Nullable FileAuditLog audit) {

  /** Always declares the metrics, since alert rules use them; samples them only if they are on. */
  void write(MetricsText text, @Nullable ServerTls daxTls) {
    // The released series have no labels, so each reports the worse of the two ports.
    List<ServerTls> ports =
        Stream.concat(Stream.ofNullable(tls), Stream.ofNullable(daxTls)).toList();
    add(
        text,
        "partita_tls_certificate_days_left",
        "Days until the first of the certificates for clients and DAX expires.",
        ports.stream().map(ServerTls::daysLeft).min(Double::compare).orElse(null));
    add(
        text,
        "partita_tls_reload_failing",
        "1 while the changed certificate files cannot be used.",
        ports.stream()
            .map(port -> port.problem() == null ? 0L : 1L)
            .max(Long::compare)
            .orElse(null));
    add(
        text,
        "partita_tls_handshakes_failed_total",
        "Failed TLS handshakes with clients.",
        tls == null ? null : Long.valueOf(tls.failedHandshakes()));
    add(
        text,
        "partita_audit_records_total",
        "Written audit records.",
        audit == null ? null : Long.valueOf(audit.written()));
    add(
        text,
        "partita_audit_records_dropped_total",
        "Lost audit records.",
        audit == null ? null : Long.valueOf(audit.dropped()));
  }

  private static void add(MetricsText text, String name, String help, @Nullable Number value) {
    text.begin(name, name.endsWith("_total") ? "counter" : "gauge", help);
    if (value != null) {
      text.sample(name, value);
    }
  }
}
