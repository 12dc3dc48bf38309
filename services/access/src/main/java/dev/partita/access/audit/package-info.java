/**
 * The audit log: one line of JSON for each decision about a request, in rotated files. The gate and
 * the other entrances call {@link dev.partita.access.audit.AuditLog#record}.
 *
 * <p>Invariants: recording never blocks; the queue and the files have limits; every record is
 * written or counted as dropped; records hold no item values and no secrets.
 */
@NullMarked
package dev.partita.access.audit;

import org.jspecify.annotations.NullMarked;
