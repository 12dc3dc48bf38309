/**
 * The subcommands of {@code partita bench}, and {@code --access}, which needs the certificates and
 * the admin client of other commands. All but {@code ycsb} need the module {@code bench}.
 *
 * <p>Invariant: the servers and their data end with the run.
 */
@NullMarked
package dev.partita.cli.bench;

import org.jspecify.annotations.NullMarked;
