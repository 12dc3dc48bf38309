/**
 * Histories of concurrent operations on single items, and a checker that decides whether they are
 * linearizable: whether every operation can have taken effect at one moment between its request and
 * its response.
 *
 * <p>{@link dev.partita.testing.history.ConcurrentWorkload} records a history on endpoints, {@link
 * dev.partita.testing.history.LinearizabilityChecker} checks it. Operations with an unknown outcome
 * (a timeout, a 500) may take effect at any time after their request, or never. Items are
 * independent, so each is checked separately.
 *
 * <p>Histories of transactions over several items have packages of their own, {@code bank} and
 * {@code append}. The classes that their clients share are here.
 */
@NullMarked
package dev.partita.testing.history;

import org.jspecify.annotations.NullMarked;
