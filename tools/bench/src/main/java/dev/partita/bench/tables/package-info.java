/**
 * Measures how the cost of a database grows with its tables and backups, for {@code partita bench
 * tables}. It starts its own servers, and simulates S3 and Kinesis on loopback.
 */
@Internal
@NullMarked
package dev.partita.bench.tables;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
