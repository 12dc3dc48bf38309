/** {@code partita regions}: shows, verifies and repairs replication through the admin API. */
@NullMarked
package dev.partita.cli.regions;

import org.jspecify.annotations.NullMarked;
