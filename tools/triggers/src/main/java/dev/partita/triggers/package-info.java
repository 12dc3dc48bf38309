/**
 * Consumes a table's stream over HTTP and delivers its records in batches to an HTTP endpoint, a
 * command or Java code, like the event source mapping of AWS Lambda. Start at {@link
 * dev.partita.triggers.TriggerConsumer}: the module cli calls it for {@code partita triggers}, and
 * other programs may call it too. It works with any endpoint that has the Streams API, and uses no
 * code of the server.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>At least once: the checkpoint moves past a record only after the record was delivered, or
 *       was written to the dead-letter file and forced to disk.
 *   <li>In order per item: the records of an item are delivered one batch at a time, and a shard
 *       only after its parent is finished.
 *   <li>Bounded memory: the records of all shards together stay within one limit.
 * </ul>
 */
@NullMarked
package dev.partita.triggers;

import org.jspecify.annotations.NullMarked;
