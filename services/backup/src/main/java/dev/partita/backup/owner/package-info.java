/**
 * The calls between the metadata leader, which admits backups and jobs and keeps what concerns the
 * whole database, and the owners of tables, which move the data.
 */
@Internal
@NullMarked
package dev.partita.backup.owner;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
