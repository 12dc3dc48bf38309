/** Alarms of Amazon CloudWatch over the metrics of tables. */
@NullMarked
package dev.partita.monitoring.alarm;

import org.jspecify.annotations.NullMarked;
