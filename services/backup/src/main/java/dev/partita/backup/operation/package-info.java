/** The API operations for backups and point-in-time recovery. */
@NullMarked
package dev.partita.backup.operation;

import org.jspecify.annotations.NullMarked;
