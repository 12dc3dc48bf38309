/** Persisted background jobs, their records and their threads. */
@NullMarked
package dev.partita.backup.job;

import org.jspecify.annotations.NullMarked;
