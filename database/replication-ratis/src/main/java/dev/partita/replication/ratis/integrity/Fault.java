package dev.partita.replication.ratis.integrity;

/**
 * Why a replica must not participate in its group.
 *
 * @param isLogLost whether votes or acknowledged entries may be missing. Otherwise only the store
 *     is affected, and any healthy replica can replace it without a quorum
 * @param reason one line for the operator
 */
public record Fault(boolean isLogLost, String reason) {
  /** The log or the vote cannot be trusted. */
  public static Fault ofLog(String reason) {
    return new Fault(true, reason);
  }

  /** The store cannot be trusted. */
  public static Fault ofStore(String reason) {
    return new Fault(false, reason);
  }
}
