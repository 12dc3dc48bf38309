/**
 * The threads of backups and jobs. Their number or a budget bounds the heap for buffers, so the
 * accounts of a process share them.
 */
@Internal
@NullMarked
package dev.partita.backup.pool;

import dev.partita.base.Internal;
import org.jspecify.annotations.NullMarked;
