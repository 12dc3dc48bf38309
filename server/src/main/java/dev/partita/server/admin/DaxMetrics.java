package dev.partita.server.admin;

import dev.partita.server.dax.DaxNode;
import java.util.Locale;

/** The metrics of the DAX endpoint. */
final class DaxMetrics {
  private DaxMetrics() {}

  static void write(MetricsText text, DaxNode dax) {
    dax.metrics()
        .forEach((metric, value) -> {
          String name = "partita_dax_" + metric.name().toLowerCase(Locale.ROOT);
          String help = "The metric " + metric.awsName() + " of AWS/DAX.";
          if (metric.isGauge()) {
            text.gauge(name, help, value);
          } else {
            text.counter(name + "_total", help).sample(name + "_total", value);
          }
        });
  }
}
