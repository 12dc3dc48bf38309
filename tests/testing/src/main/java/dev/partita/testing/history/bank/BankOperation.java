package dev.partita.testing.history.bank;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An operation in a history. Start and end are positions in a common order of requests and
 * responses.
 */
public sealed interface BankOperation {

  /** Just before the first request was sent. */
  long start();

  /** After the last response had arrived. */
  long end();

  /** The result of a transfer. */
  enum Result {
    /** The transfer took effect. */
    DONE,
    /** The transfer has no effect and never will. */
    REFUSED,
    /** The result is unknown. */
    UNKNOWN
  }

  /**
   * A transfer between accounts.
   *
   * @param changes the change of each account; the sum is zero
   */
  record Transfer(long start, long end, SortedMap<String, Long> changes, Result result)
      implements BankOperation {
    public Transfer {
      changes = Collections.unmodifiableSortedMap(new TreeMap<>(changes));
    }
  }

  /** A read of all accounts at the same time. Accounts that do not exist are left out. */
  record Snapshot(long start, long end, SortedMap<String, Long> balances) implements BankOperation {
    public Snapshot {
      balances = Collections.unmodifiableSortedMap(new TreeMap<>(balances));
    }
  }
}
