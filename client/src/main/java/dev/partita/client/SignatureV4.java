package dev.partita.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URL;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Signature Version 4 with one key, day, region and service. It is for callers that cannot afford
 * the AWS SDK's signer: short commands, which would take longer to load it than to run, and the
 * load generator. Not thread-safe.
 */
public final class SignatureV4 {
  /** The format of X-Amz-Date. */
  public static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** The first line of a string to sign. */
  public static final String ALGORITHM = "AWS4-HMAC-SHA256";

  private static final String HMAC = "HmacSHA256";

  private final String accessKeyId;
  private final String scope;
  private final MessageDigest digest;
  private final Mac mac;

  /**
   * Derives the signing key.
   *
   * @param time in the format {@link #TIME}; only its day counts
   */
  public SignatureV4(Credentials credentials, String time, String region, String service) {
    this.accessKeyId = credentials.accessKeyId();
    String[] parts = {time.substring(0, 8), region, service, "aws4_request"};
    this.scope = String.join("/", parts);
    try {
      this.digest = MessageDigest.getInstance("SHA-256");
      this.mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(("AWS4" + credentials.secretAccessKey()).getBytes(UTF_8), HMAC));
      for (String part : parts) {
        mac.init(new SecretKeySpec(mac.doFinal(part.getBytes(UTF_8)), HMAC));
      }
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every JDK has SHA-256", e);
    }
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
    String names = String.join(";", headers.keySet());
    SignatureV4 signer = new SignatureV4(credentials, time, region, service);
    String path = encode(url.getPath()).replace("%2F", "/");
    String head = canonicalHead(method, path, canonicalQuery(url.getQuery()), headers);
    String signature = signer.sign(signer.stringToSign(time, head, body));
    headers.remove("host");
    headers.put("authorization", signer.authorization(names, signature));
    return headers;
  }

  /** The query with its parameters sorted and strictly encoded; empty for null. */
  public static String canonicalQuery(@Nullable String query) {
    if (query == null) {
      return "";
    }
    return Arrays.stream(query.split("&", -1))
        .filter(parameter -> !parameter.isEmpty())
        .map(parameter -> parameter.split("=", 2))
        .map(parts -> Map.entry(recode(parts[0]), parts.length == 1 ? "" : recode(parts[1])))
        .sorted(
            Map.Entry.<String, String>comparingByKey()
                .thenComparing(Map.Entry::getValue, Comparator.naturalOrder()))
        .map(parameter -> parameter.getKey() + "=" + parameter.getValue())
        .collect(Collectors.joining("&"));
  }

  private static String recode(String text) {
    return encode(URLDecoder.decode(text, UTF_8));
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8)
        .replace("+", "%20")
        .replace("*", "%2A")
        .replace("%7E", "~");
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
    String request = canonicalHead + sha256(body);
    return ALGORITHM + "\n" + time + "\n" + scope + "\n" + sha256(request.getBytes(UTF_8));
  }

  /** The signature in hexadecimal digits. */
  public String sign(String stringToSign) {
    return HexFormat.of().formatHex(mac.doFinal(stringToSign.getBytes(UTF_8)));
  }

  /** The value of the Authorization header. */
  public String authorization(String signedHeaders, String signature) {
    return ALGORITHM
        + " Credential="
        + accessKeyId
        + "/"
        + scope
        + ", SignedHeaders="
        + signedHeaders
        + ", Signature="
        + signature;
  }

  private String sha256(byte[] bytes) {
    return HexFormat.of().formatHex(digest.digest(bytes));
  }
}
