package dev.partita.access.signature;

import dev.partita.access.signature.AuthenticationException.Kind;
import dev.partita.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** What the sender of a request must have signed. */
public final class CanonicalRequest {
  /** AWS's text for a wrong signature. */
  public static final String MISMATCH =
      "The request signature we calculated does not match the signature you provided. Check your"
          + " AWS Secret Access Key and signing method. Consult the service documentation for"
          + " details.";

  private static final Pattern TOKEN_LINE =
      Pattern.compile("\n(?i:" + AuthorizationHeader.TOKEN + "):[^\n]*");

  private final AuthorizationHeader header;
  private final String text;
  private final String stringToSign;

  /** Whether the signed names are sorted, distinct and all present in the request. */
  private final boolean isWellFormed;

  /** Hashes the body as it was sent; {@code x-amz-content-sha256} is never trusted. */
  public CanonicalRequest(HttpRequest request, AuthorizationHeader header) {
    this.header = header;
    MessageDigest sha256 = Digests.newSha256();
    String path = request.path();
    String query = request.query();
    StringBuilder out = new StringBuilder(512).append(request.method()).append('\n');
    out.append(path.equals("/") ? path : QueryString.encode(path).replace("%2F", "/"));
    out.append('\n').append(query == null ? "" : QueryString.canonical(query)).append('\n');
    this.isWellFormed = appendHeaders(out, request, header.signedHeaders());
    byte[] sent = request.sentBodyHash();
    out.append(HexFormat.of().formatHex(sent == null ? sha256.digest(request.body()) : sent));
    this.text = out.toString();
    // Headers were decoded byte by byte, so this restores what was sent.
    byte[] hash = sha256.digest(text.getBytes(StandardCharsets.ISO_8859_1));
    this.stringToSign =
        Credential.ALGORITHM
            + '\n'
            + header.time()
            + '\n'
            + header.credential().scope()
            + '\n'
            + HexFormat.of().formatHex(hash);
  }

  private static boolean appendHeaders(StringBuilder out, HttpRequest request, List<String> names) {
    boolean isWellFormed = true;
    String previous = "";
    for (String name : names) {
      // Skipping the values of a repeated name keeps the text as small as the request.
      List<String> values =
          isWellFormed && name.compareTo(previous) > 0 && isLowerCase(name)
              ? request.headerValues(name)
              : List.of();
      isWellFormed = !values.isEmpty();
      previous = name;
      out.append(name).append(':');
      for (int i = 0; i < values.size(); i++) {
        out.append(i == 0 ? "" : ",").append(trimmed(values.get(i)));
      }
      out.append('\n');
    }
    out.append('\n').append(String.join(";", names)).append('\n');
    return isWellFormed;
  }

  private static boolean isLowerCase(String name) {
    return name.equals(name.toLowerCase(Locale.ROOT));
  }

  /** Without white space at the ends, and with one space for each run of it. */
  private static String trimmed(String value) {
    return value.contains("  ") || value.indexOf('\t') >= 0
        ? value.trim().replaceAll("[ \t]+", " ")
        : value.trim();
  }

  /** Whether the request was signed with {@code secret}. */
  public boolean isSignedWith(SigningSecret secret) {
    return secret.signed(header.credential().scope(), stringToSign, header.signature())
        && isWellFormed;
  }

  /** The error for a wrong signature. It shows what was expected, without the session token. */
  public AuthenticationException mismatch() {
    return new AuthenticationException(
        Kind.INVALID,
        MISMATCH
            + "\n\nThe Canonical String for this request should have been\n'"
            + TOKEN_LINE.matcher(text).replaceAll("\n" + AuthorizationHeader.TOKEN + ":(hidden)")
            + "'\n\nThe String-to-Sign should have been\n'"
            + stringToSign
            + "'\n");
  }
}
