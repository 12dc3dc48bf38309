/** What is measured: DynamoDB's metrics and their values. */
@NullMarked
package dev.partita.monitoring.metric;

import org.jspecify.annotations.NullMarked;
