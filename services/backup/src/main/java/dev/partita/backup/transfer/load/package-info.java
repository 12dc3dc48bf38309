/**
 * Reads the objects under a prefix into a table, for imports and bulk operations. A checkpoint
 * counts only durable writes; records after it are written again when a job resumes.
 */
@NullMarked
package dev.partita.backup.transfer.load;

import org.jspecify.annotations.NullMarked;
