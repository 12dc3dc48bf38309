/**
 * A bare server that does only what every durable server of this API must do, and a comparison of
 * an endpoint with it. Called by the {@code bench} command. It shows how much of an endpoint's cost
 * is its own.
 *
 * <p>A PutItem costs HTTP framing, parsing and writing JSON once, reading the old item (one
 * multiGet for all waiting requests) and one RocksDB write with fsync for all waiting requests. A
 * GetItem costs framing, a get, and parsing and writing JSON once. There is one event loop and one
 * writer.
 *
 * <p>Invariant: no validation, expressions, capacity, indexes, streams or checksums of values.
 */
@NullMarked
package dev.partita.bench.ceiling;

import org.jspecify.annotations.NullMarked;
