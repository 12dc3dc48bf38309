package dev.partita.testing.reference;

/** The operation returns an error. Thrown inside the model before anything is changed. */
final class RefusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String type;
  private final String text;
  private final transient Json.ObjectOf body;

  RefusedException(String type, String text, Json.ObjectOf body) {
    super(type + ": " + text);
    this.type = type;
    this.text = text;
    this.body = body;
  }

  /** A ValidationException whose message is known from AWS. */
  static RefusedException validation(String text) {
    return new RefusedException("ValidationException", text, Json.object());
  }

  /** A ValidationException whose exact message is unknown. */
  static RefusedException validation() {
    return validation("");
  }

  /** The error's message; empty if unknown. */
  String text() {
    return text;
  }

  Reply reply() {
    return new Reply(400, type, text, body);
  }
}
