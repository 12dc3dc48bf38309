package dev.partita.access.identity;

/** A command on identities that is refused. The message is for the client. */
public final class CommandException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int status;

  /** Creates the exception with an HTTP status. */
  public CommandException(int status, String message) {
    super(message, null, false, false);
    this.status = status;
  }

  /** The command is malformed. */
  public static CommandException invalid(String message) {
    return new CommandException(400, message);
  }

  static CommandException missing(String what, String name) {
    return new CommandException(404, "there is no " + what + " " + name);
  }

  /** The command does not fit the present state. */
  public static CommandException conflict(String message) {
    return new CommandException(409, message);
  }

  /** The HTTP status. */
  public int status() {
    return status;
  }
}
