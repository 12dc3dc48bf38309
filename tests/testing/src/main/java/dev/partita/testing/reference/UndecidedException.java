package dev.partita.testing.reference;

/** The model does not know AWS's response to this operation. Nothing was changed. */
public final class UndecidedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UndecidedException(String question) {
    super(question);
  }
}
