/** The counters of a DAX server, named as in CloudWatch's namespace {@code AWS/DAX}. */
@NullMarked
package dev.partita.dax.metrics;

import org.jspecify.annotations.NullMarked;
