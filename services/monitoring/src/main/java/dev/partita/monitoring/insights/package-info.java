/** Contributor Insights: the keys of tables that are used and throttled most, from sketches. */
@NullMarked
package dev.partita.monitoring.insights;

import org.jspecify.annotations.NullMarked;
