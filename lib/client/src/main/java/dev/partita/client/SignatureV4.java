package dev.partita.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.base.signature.CanonicalTarget;
import dev.partita.base.signature.Sha256;
import dev.partita.base.signature.SigningKey;
import java.net.URL;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Signature Version 4 with one key, day, region and service. It is for callers that cannot afford
 * the AWS SDK's signer: short commands, which would take longer to load it than to run, and the
 * load generator. Immutable.
 */
public final class SignatureV4 {
  /** The format of X-Amz-Date. */
  public static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** The first line of a string to sign. */
  public static final String ALGORITHM = SigningKey.ALGORITHM;

  private final String accessKeyId;
  private final SigningKey key;

  /**
   * Derives the signing key.
   *
   * @param time in the format {@link #TIME}; only its day counts
   */
  public SignatureV4(Credentials credentials, String time, String region, String service) {
    this.accessKeyId = credentials.accessKeyId();
    String scope = String.join("/", time.substring(0, 8), region, service, "aws4_request");
    this.key = new SigningKey(credentials.secretAccessKey(), scope);
  }

  /**
   * The headers that sign a request, without Host.
   *
   * @param url its query must be in {@linkplain #canonicalQuery canonical form}
   */
  public static Map<String, String> headers(
      Credentials credentials,
      String region,
      String service,
      String method,
      URL url,
      byte[] body,
      Instant now) {
    String time = TIME.format(now);
    boolean usualPort = url.getPort() < 0 || url.getPort() == url.getDefaultPort();
    SortedMap<String, String> headers = new TreeMap<>();
    headers.put("host", usualPort ? url.getHost() : url.getHost() + ":" + url.getPort());
    headers.put("x-amz-date", time);
    credentials.sessionToken().ifPresent(token -> headers.put("x-amz-security-token", token));
    if (service.equals("s3")) {
      headers.put("x-amz-content-sha256", HexFormat.of().formatHex(Sha256.of(body)));
    }
    String names = String.join(";", headers.keySet());
    SignatureV4 signer = new SignatureV4(credentials, time, region, service);
    String path = CanonicalTarget.path(bytewise(url.getPath()));
    String head = canonicalHead(method, path, canonicalQuery(url.getQuery()), headers);
    String signature = signer.sign(signer.stringToSign(time, head, body));
    headers.remove("host");
    headers.put("authorization", signer.authorization(names, signature));
    return headers;
  }

  /** The query with its parameters sorted and strictly encoded; empty for null. */
  public static String canonicalQuery(@Nullable String query) {
    return query == null ? "" : CanonicalTarget.query(bytewise(query));
  }

  private static String bytewise(String text) {
    return new String(text.getBytes(UTF_8), ISO_8859_1);
  }

  /**
   * The canonical request up to the hash of the body.
   *
   * @param headers those to sign, with names in lower case
   */
  public static String canonicalHead(
      String method, String path, String query, SortedMap<String, String> headers) {
    StringBuilder head = new StringBuilder(method + "\n" + path + "\n" + query + "\n");
    headers.forEach((name, value) -> head.append(name).append(':').append(value).append('\n'));
    return head.append('\n').append(String.join(";", headers.keySet())).append('\n').toString();
  }

  /** The string to sign for a request with this {@link #canonicalHead} and body. */
  public String stringToSign(String time, String canonicalHead, byte[] body) {
    return new String(stringToSign(time, canonicalHead.getBytes(UTF_8), body), UTF_8);
  }

  private byte[] stringToSign(String time, byte[] canonicalHead, byte[] body) {
    return SigningKey.stringToSign(time, key.scope(), canonicalHead, Sha256.of(body));
  }

  /** The signature in hexadecimal digits. */
  public String sign(String stringToSign) {
    return new String(key.sign(stringToSign.getBytes(UTF_8)), UTF_8);
  }

  /** The same for a request with this {@link #canonicalHead} and body, without making strings. */
  public byte[] sign(String time, byte[] canonicalHead, byte[] body) {
    return key.sign(stringToSign(time, canonicalHead, body));
  }

  /** The value of the Authorization header. */
  public String authorization(String signedHeaders, String signature) {
    return ALGORITHM
        + " Credential="
        + accessKeyId
        + "/"
        + key.scope()
        + ", SignedHeaders="
        + signedHeaders
        + ", Signature="
        + signature;
  }
}
