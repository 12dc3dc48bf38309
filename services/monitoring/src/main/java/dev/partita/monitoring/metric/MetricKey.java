package dev.partita.monitoring.metric;

/**
 * Which values of a table belong together.
 *
 * @param detail the global index or the operation; empty for the table itself
 */
public record MetricKey(Metric metric, String detail) {}
