/**
 * What tables, indexes and partitions may use, and what they have used. Whoever executes a request
 * on a partition asks its meter before, and charges what it really cost afterwards: a balance may
 * go below zero, and is then repaid at the refill rate.
 *
 * <p>Invariants: a refused request costs nothing; nothing here waits or touches the disk.
 */
@NullMarked
package dev.partita.engine.capacity;

import org.jspecify.annotations.NullMarked;
