package dev.partita.access.signature;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.partita.access.signature.AuthenticationException.Kind;
import dev.partita.base.signature.CanonicalTarget;
import dev.partita.base.signature.Sha256;
import dev.partita.base.signature.SigningKey;
import dev.partita.http.HttpRequest;
import java.util.HexFormat;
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

  /** Enough for the headers that the SDKs sign with a lasting key. */
  private static final int USUAL_LENGTH = 448;

  private final AuthorizationHeader header;
  private final String head;
  private final byte[] bodyHash;
  private final byte[] stringToSign;

  /** Whether the signed names are sorted, distinct and all present in the request. */
  private final boolean isWellFormed;

  /** Hashes the body as it was sent; {@code x-amz-content-sha256} is never trusted. */
  public CanonicalRequest(HttpRequest request, AuthorizationHeader header)
      throws AuthenticationException {
    this.header = header;
    String query = request.query();
    StringBuilder out = new StringBuilder(USUAL_LENGTH).append(request.method()).append('\n');
    out.append(CanonicalTarget.path(request.path()));
    out.append('\n').append(query == null ? "" : CanonicalTarget.query(query)).append('\n');
    this.isWellFormed = header.signedHeaders().appendTo(out, request);
    this.head = out.toString();
    byte[] sent = request.sentBodyHash();
    if (sent != null && sent.length == 0) {
      throw new AuthenticationException(
          Kind.UNAVAILABLE, "Access control was turned on while the request arrived. Try again");
    }
    this.bodyHash = sent == null ? Sha256.of(request.body()) : sent;
    // Headers were decoded byte by byte, so this restores what was sent.
    this.stringToSign =
        SigningKey.stringToSign(
            header.time(), header.credential().scope(), head.getBytes(ISO_8859_1), bodyHash);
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
            + TOKEN_LINE.matcher(head).replaceAll("\n" + AuthorizationHeader.TOKEN + ":(hidden)")
            + HexFormat.of().formatHex(bodyHash)
            + "'\n\nThe String-to-Sign should have been\n'"
            + new String(stringToSign, ISO_8859_1)
            + "'\n");
  }
}
