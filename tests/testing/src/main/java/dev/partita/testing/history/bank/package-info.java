/**
 * A bank: accounts with balances in several tables, transfers between them with TransactWriteItems,
 * and reads of all accounts with TransactGetItems.
 *
 * <p>{@link dev.partita.testing.history.bank.BankWorkload} records a history on an endpoint, {@link
 * dev.partita.testing.history.bank.BankChecker} checks it.
 *
 * <p>Invariants: a read of all accounts always finds the same total and no balance below zero; an
 * acknowledged transfer is visible from then on, and takes effect once.
 */
@NullMarked
package dev.partita.testing.history.bank;

import org.jspecify.annotations.NullMarked;
