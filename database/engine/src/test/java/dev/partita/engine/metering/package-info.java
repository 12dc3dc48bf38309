/** Tests of the limits of tables, and of what happens to partitions that are hot or have grown. */
@NullMarked
package dev.partita.engine.metering;

import org.jspecify.annotations.NullMarked;
