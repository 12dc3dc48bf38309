package dev.partita.server.account;

/** An account cannot be created or changed. The message is for the user. */
public final class AccountException extends Exception {
  private static final long serialVersionUID = 1L;

  /** The cause, with its HTTP status in the admin API. */
  public enum Kind {
    INVALID(400),
    NOT_FOUND(404),
    CONFLICT(409),
    LIMIT(409),
    UNAVAILABLE(503);

    private final int status;

    Kind(int status) {
      this.status = status;
    }

    public int status() {
      return status;
    }
  }

  private final Kind kind;

  public AccountException(Kind kind, String message) {
    super(message, null, false, false);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }
}
