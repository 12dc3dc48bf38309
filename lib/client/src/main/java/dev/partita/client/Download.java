package dev.partita.client;

import dev.partita.base.Clock;
import dev.partita.base.Internal;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sends GET requests to a REST service of AWS, signed if the endpoint has keys.
 *
 * @param service its name in signatures, such as {@code s3}
 */
@Internal
public record Download(Endpoint endpoint, String service) {
  private static final int CONNECT_MILLIS = 10_000;
  private static final int ERROR_BYTES_MAX = 4_096;
  private static final Pattern XML_ERROR =
      Pattern.compile("<Code>([^<]*)</Code>(?:\\s*<Message>([^<]*))?");

  /**
   * Sends a request once, and returns the body of a successful response. Redirects are errors.
   *
   * @param target a path that needs no encoding, and a query in canonical form
   * @throws ApiException if the response is an error
   * @throws IOException if there is no response
   */
  public InputStream open(String target) throws IOException {
    HttpURLConnection request;
    byte[] error;
    try {
      URL url = endpoint.address().resolve(target).toURL();
      request = (HttpURLConnection) url.openConnection();
      endpoint.trust().ifPresent(trust -> trust.configure(request));
      request.setInstanceFollowRedirects(false);
      request.setConnectTimeout(CONNECT_MILLIS);
      request.setReadTimeout((int) ApiClient.TIMEOUT.toMillis());
      if (endpoint.credentials().isPresent()) {
        Credentials keys = endpoint.credentials().get().current();
        Instant now = Instant.ofEpochMilli(Clock.SYSTEM.wallMillis());
        SignatureV4.headers(keys, endpoint.region(), service, "GET", url, new byte[0], now)
            .forEach(request::addRequestProperty);
      }
      int status = request.getResponseCode();
      if (status == 200) {
        return request.getInputStream();
      }
      try (InputStream in = status < 400 ? request.getInputStream() : request.getErrorStream()) {
        error = in == null ? new byte[0] : in.readNBytes(ERROR_BYTES_MAX);
      }
    } catch (IOException e) {
      throw Unreachable.explain(endpoint.address(), e);
    } catch (UncheckedIOException noKeys) {
      throw new IOException(noKeys.getMessage(), noKeys);
    }
    Matcher xml = XML_ERROR.matcher(new String(error, StandardCharsets.UTF_8));
    int status = request.getResponseCode();
    throw xml.find()
        ? new ApiException(status, xml.group(1), xml.group(2) == null ? "" : xml.group(2))
        : new ApiAnswer("GET", status, error).error();
  }
}
