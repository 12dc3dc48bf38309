/**
 * {@code partita demo}: an example table that shows how to model data for DynamoDB, and its access
 * patterns as commands to paste. {@code dev.partita.cli} calls {@link
 * dev.partita.cli.demo.DemoCommand}; the console gets {@link dev.partita.cli.demo.DemoData}.
 *
 * <p>Invariants: every printed command works unchanged, also when repeated; existing items are
 * never changed.
 */
@NullMarked
package dev.partita.cli.demo;

import org.jspecify.annotations.NullMarked;
