/** Metrics as clients name them, and their values by period. */
@NullMarked
package dev.partita.monitoring.series;

import org.jspecify.annotations.NullMarked;
