/**
 * {@code partita bench --access}: the cost of signatures, policies and TLS. It starts servers of
 * its own, and therefore is not part of the load generator's module. Also the subcommands {@code
 * compare} and {@code ycsb}.
 *
 * <p>Invariant: the servers and their data end with the run.
 */
@NullMarked
package dev.partita.cli.bench;

import org.jspecify.annotations.NullMarked;
