/** Assembles the backup features for a node. */
@NullMarked
package dev.partita.backup.features;

import org.jspecify.annotations.NullMarked;
