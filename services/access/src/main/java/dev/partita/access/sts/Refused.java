package dev.partita.access.sts;

import dev.partita.http.query.StsForm;
import org.jspecify.annotations.Nullable;

/** An error of STS. */
final class Refused extends Exception {
  private static final long serialVersionUID = 1L;

  final int status;
  final String code;

  Refused(int status, String code, String message) {
    super(message, null, false, false);
    this.status = status;
    this.code = code;
  }

  static Refused invalid(String message) {
    return new Refused(400, "ValidationError", message);
  }

  static Refused unknown(String action) {
    return unknown(action, StsForm.VERSION);
  }

  static Refused unknown(String action, String version) {
    return new Refused(
        400, "InvalidAction", "Could not find operation " + action + " for version " + version);
  }

  /** A member breaks a constraint of the API model. */
  static Refused violation(String name, @Nullable String value, String rule) {
    return invalid(
        "1 validation error detected: Value %s at '%s' failed to satisfy constraint: Member must %s"
            .formatted(
                value == null ? "null" : "'" + value + "'",
                Character.toLowerCase(name.charAt(0)) + name.substring(1),
                rule));
  }
}
