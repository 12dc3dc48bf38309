/** The operations of Amazon CloudWatch over the metrics of tables. */
@NullMarked
package dev.partita.monitoring.cloudwatch;

import org.jspecify.annotations.NullMarked;
