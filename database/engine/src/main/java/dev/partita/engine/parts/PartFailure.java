package dev.partita.engine.parts;

import java.io.IOException;

/** A failure of a part that a retry cannot fix. Its code and message reach the coordinator. */
public final class PartFailure extends IOException {
  /** The code of a part whose attempts kept failing without progress. */
  public static final String EXHAUSTED = "exhausted";

  private static final long serialVersionUID = 1;

  private final String code;

  /** A failure with a short {@code code}, whose meaning is up to the kind of job. */
  public PartFailure(String code, String message) {
    super(message);
    this.code = code;
  }

  public String code() {
    return code;
  }
}
