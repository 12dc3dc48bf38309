/**
 * Shared by the commands of {@code dev.partita.cli} and its subpackages: the server to use, the way
 * the program was called, and properties of the terminal.
 *
 * <p>Invariant: {@link dev.partita.cli.options.ServerAddress} decides which server is used, in the
 * same order as AWS's own tools.
 */
@NullMarked
package dev.partita.cli.options;

import org.jspecify.annotations.NullMarked;
