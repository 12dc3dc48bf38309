/**
 * Transactions that append to lists and read them, and a checker that derives from the results
 * whether the transactions were serializable, like Elle (Kingsbury and Alvaro, "Elle: Inferring
 * Isolation Anomalies from Experimental Observations", VLDB 2020).
 *
 * <p>{@link dev.partita.testing.history.append.ListAppendWorkload} records a history on an
 * endpoint, {@link dev.partita.testing.history.append.ListAppendChecker} checks it.
 *
 * <p>Invariant: every element is appended only once in a history. A read therefore shows which
 * transactions wrote to the list, and in which order. This gives the dependencies between
 * transactions. A cycle of dependencies is an anomaly; Adya's classes say how serious it is.
 */
@NullMarked
package dev.partita.testing.history.append;

import org.jspecify.annotations.NullMarked;
