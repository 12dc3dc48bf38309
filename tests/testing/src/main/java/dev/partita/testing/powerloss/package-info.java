/**
 * Simulates power loss. A C library, loaded into the process under test, records the changes to its
 * files in a journal. From the journal, any number of possible disk contents can be created.
 *
 * <p>Used by tests that start a process, such as a server, and then check its data. Linux only.
 * Start at {@link dev.partita.testing.powerloss.PowerLoss}.
 *
 * <p>Invariant: a created disk contains everything that was forced to disk, and nothing that was
 * never written.
 */
@NullMarked
package dev.partita.testing.powerloss;

import org.jspecify.annotations.NullMarked;
