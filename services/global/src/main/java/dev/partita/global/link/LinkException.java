package dev.partita.global.link;

import dev.partita.base.Transport.Reason;

/** A request to another region got no response. */
public final class LinkException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final Reason reason;
  private final boolean mayHaveArrived;

  /** Creates the failure of a request to {@code region}, without a stack trace. */
  public LinkException(String region, Reason reason, boolean mayHaveArrived) {
    super("region " + region + ": " + reason.text(), null, false, false);
    this.reason = reason;
    this.mayHaveArrived = mayHaveArrived;
  }

  /** Why there is no response. */
  public Reason reason() {
    return reason;
  }

  /** False if no receiver has seen the request or ever will. */
  public boolean mayHaveArrived() {
    return mayHaveArrived;
  }
}
