package dev.partita.engine.capacity;

import org.jspecify.annotations.Nullable;

/**
 * Why a request is refused for lack of throughput.
 *
 * @param index the global index that lacks it, whether that is read or holds up a write; null for
 *     the table
 */
public record Throttle(Access access, Limit limit, @Nullable String index) {

  /** The reason as AWS names it, such as {@code TableWriteKeyRangeThroughputExceeded}. */
  public String reason() {
    return (index == null ? "Table" : "Index")
        + (access == Access.WRITE ? "Write" : "Read")
        + switch (limit) {
          case PROVISIONED -> "ProvisionedThroughput";
          case KEY_RANGE -> "KeyRangeThroughput";
          case MAX_ON_DEMAND -> "MaxOnDemandThroughput";
          case ACCOUNT -> "AccountLimit";
        }
        + "Exceeded";
  }

  /** Reads and writes have limits of their own. */
  public enum Access {
    READ,
    WRITE
  }

  /** What is exceeded. */
  public enum Limit {
    /** The units that the table or index has. */
    PROVISIONED,

    /** The units that one partition can give, whatever the table has. */
    KEY_RANGE,

    /** The most that a table or index on demand is allowed to use. */
    MAX_ON_DEMAND,

    /** The most that an account may use on one table or index on demand. */
    ACCOUNT
  }
}
