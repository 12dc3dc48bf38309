package dev.partita.access.signature;

import dev.partita.access.signature.AuthenticationException.Kind;

/**
 * The key and the scope that a signature names, checked against the expected scope.
 *
 * @param scope {@code day/region/service/aws4_request}
 */
public record Credential(String accessKeyId, String scope, String region) {
  static final String ALGORITHM = "AWS4-HMAC-SHA256";

  private static final String TERMINATOR = "aws4_request";
  private static final int PARTS = 5;
  private static final int DAY_LENGTH = 8;
  private static final int QUOTED_MAX = 256;

  /**
   * Checks a string to sign that a DAX client sends with its signature.
   *
   * @throws AuthenticationException if its algorithm, time or scope is wrong
   */
  public static Credential ofStringToSign(
      String accessKeyId, String stringToSign, Scope expected, long nowMillis)
      throws AuthenticationException {
    String[] lines = stringToSign.split("\n", PARTS);
    if (lines.length != 4) {
      throw new AuthenticationException(Kind.INCOMPLETE, "The string to sign must have 4 lines.");
    }
    SigningTime.check(lines[1], nowMillis);
    return parse(lines[0], accessKeyId + "/" + lines[2], lines[1], expected);
  }

  /** Parses {@code keyid/date/region/service/term}; {@code time} is already checked. */
  static Credential parse(String algorithm, String text, String time, Scope expected)
      throws AuthenticationException {
    if (!algorithm.equals(ALGORITHM)) {
      throw new AuthenticationException(
          Kind.INCOMPLETE,
          "Unsupported AWS 'algorithm': '%s' (only %s for now). "
              .formatted(quoted(algorithm), ALGORITHM));
    }
    String[] parts = text.split("/", PARTS + 1);
    if (parts.length != PARTS) {
      throw new AuthenticationException(
          Kind.INCOMPLETE,
          "Credential must have exactly 5 slash-delimited elements, e.g."
              + " keyid/date/region/service/term, got '"
              + quoted(text)
              + "'");
    }
    String faults = "";
    if (!expected.includes(parts[2])) {
      faults += "Credential should be scoped to a valid region. ";
    }
    if (!parts[3].equals(expected.service())) {
      faults += "Credential should be scoped to correct service: '" + expected.service() + "'. ";
    }
    if (!parts[4].equals(TERMINATOR)) {
      faults +=
          "Credential should be scoped with a valid terminator: 'aws4_request', not '"
              + quoted(parts[4])
              + "'. ";
    }
    if (parts[1].length() != DAY_LENGTH || !time.startsWith(parts[1])) {
      faults +=
          "Date in Credential scope does not match YYYYMMDD from ISO-8601 version of date from"
              + " HTTP. ";
    }
    if (!faults.isEmpty()) {
      throw new AuthenticationException(Kind.INVALID, faults);
    }
    return new Credential(parts[0], text.substring(parts[0].length() + 1), parts[2]);
  }

  /** The part of a client's text that an error repeats. */
  static String quoted(String text) {
    return text.length() <= QUOTED_MAX ? text : text.substring(0, QUOTED_MAX) + "...";
  }
}
