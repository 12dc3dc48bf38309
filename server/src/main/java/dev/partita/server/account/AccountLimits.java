package dev.partita.server.account;

import dev.partita.replication.AppendOutcome;

/**
 * What the accounts of a server may use together.
 *
 * @param accountsMax includes the default account
 * @param dataBytesMax the heap for stored data
 */
public record AccountLimits(int accountsMax, long dataBytesMax) {
  /** The process itself, and the data of the smallest one. */
  private static final long FIXED_BYTES = 192L << 20;

  /** The stacks of an account's threads, and the objects of its services. */
  private static final long BYTES_PER_ACCOUNT = 1L << 20;

  private static final int ACCOUNTS_MAX = 1_000;
  private static final int HEAP_SHARE = 4;

  /** The limits of a process with this much memory, of which {@code heapBytes} are heap. */
  public static AccountLimits of(long memoryBytes, long heapBytes) {
    return new AccountLimits(
        Math.clamp((memoryBytes - FIXED_BYTES) / BYTES_PER_ACCOUNT, 1, ACCOUNTS_MAX),
        heapBytes / HEAP_SHARE);
  }

  AccountException tooManyAccounts() {
    return new AccountException(
        AccountException.Kind.LIMIT,
        "this server has reached its limit of %d accounts; drop some%s"
            .formatted(accountsMax, accountsMax < ACCOUNTS_MAX ? ", or raise --memory" : ""));
  }

  /** The cause of a write that {@link #dataBytesMax} has refused. */
  String tooMuchData() {
    return "the accounts have reached their limit of %d MiB of data; drop some, or raise --memory"
        .formatted(dataBytesMax >> 20);
  }

  /** Logs report any lack of space as a full disk; this names the actual limit instead. */
  public String explain(String message) {
    return message.replace(AppendOutcome.Reason.DISK_FULL.text(), tooMuchData());
  }
}
