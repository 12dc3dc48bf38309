/** Metric math: expressions over metrics, as Amazon CloudWatch evaluates them. */
@NullMarked
package dev.partita.monitoring.expression;

import org.jspecify.annotations.NullMarked;
