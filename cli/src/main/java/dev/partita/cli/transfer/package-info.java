/**
 * {@code partita import}, {@code partita export} and {@code partita start --init}: transfer items
 * between files and tables, and create tables from schemas. {@code dev.partita.cli} calls {@link
 * dev.partita.cli.transfer.ImportCommand}, {@link dev.partita.cli.transfer.ExportCommand} and
 * {@link dev.partita.cli.transfer.InitDirectory}.
 *
 * <p>Invariants: the memory used does not depend on the amount of data; temporary errors are
 * retried with growing pauses, so the other side may be AWS itself; a line that cannot be imported
 * is reported and does not prevent others from being imported.
 */
@NullMarked
package dev.partita.cli.transfer;

import org.jspecify.annotations.NullMarked;
