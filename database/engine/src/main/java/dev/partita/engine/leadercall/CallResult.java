package dev.partita.engine.leadercall;

/** What became of a request to the metadata leader. */
public sealed interface CallResult<T> {

  /** The leader processed the request. Its answer may be a rejection. */
  record Answered<T>(T value) implements CallResult<T> {}

  /** The request had no effect and never will, so it is safe to repeat. */
  record NotExecuted<T>(Cause cause) implements CallResult<T> {}

  /**
   * The request may have taken effect, or may still.
   *
   * @param message what went wrong, for operators
   */
  record Unknown<T>(String message) implements CallResult<T> {}

  /** Why a request was not executed. */
  enum Cause {
    /** This node knows no leader. */
    NO_LEADER,
    /** The transport did not deliver the request. */
    UNREACHABLE,
    /** The presumed leader found that it does not lead, before it changed anything. */
    NOT_LEADER
  }
}
