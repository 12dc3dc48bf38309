package dev.partita.conformance.nemesis;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.partita.conformance.Patience;
import dev.partita.testing.LoopbackServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An S3 endpoint on loopback that keeps its objects in memory and fails on demand. */
public final class UnreliableS3 implements AutoCloseable {
  /** What happens to three requests in four. */
  enum Failure {
    /** The request takes effect, but the connection closes before the response is complete. */
    CUT,
    /** The request waits until the failure ends. */
    STALLED,
    /** The response has status 500 or 503. */
    FAILING
  }

  private static final int PAGE_KEYS = 1_000;

  private final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
  private final List<Failure> failures = new CopyOnWriteArrayList<>();
  private final Map<Failure, Integer> counts = new ConcurrentSkipListMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;
  private volatile Predicate<String> allows = _ -> true;

  private record Response(int status, byte[] body) {
    static Response error(int status, String code) {
      return xml(status, "<Error><Code>" + code + "</Code></Error>");
    }

    static Response xml(int status, String text) {
      return new Response(status, text.getBytes(StandardCharsets.UTF_8));
    }
  }

  public UnreliableS3() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  /** The environment variables that a node needs. */
  public Map<String, String> environment() {
    Map<String, String> environment = new HashMap<>(LoopbackServer.ENVIRONMENT);
    environment.put("PARTITA_OBJECT_STORE", "http://127.0.0.1:" + server.getAddress().getPort());
    return environment;
  }

  /** The objects by their paths, which begin with a slash and the bucket. */
  public NavigableMap<String, byte[]> objects() {
    return objects;
  }

  /** Shows the method and URI of each request to a filter, and denies access if it refuses. */
  public void filter(Predicate<String> allows) {
    this.allows = allows;
  }

  /** The failure lasts at least until it has hit a request. */
  Fault.Cure fail(Failure failure) {
    int before = counts.getOrDefault(failure, 0);
    failures.add(failure);
    return () -> counts.getOrDefault(failure, 0) > before && failures.remove(failure);
  }

  /** How many requests each failure has hit. */
  Map<Failure, Integer> counts() {
    return counts;
  }

  private boolean hits(Failure failure) {
    boolean hits = failures.contains(failure) && ThreadLocalRandom.current().nextInt(4) > 0;
    if (hits) {
      counts.merge(failure, 1, Integer::sum);
    }
    return hits;
  }

  private void handle(HttpExchange exchange) throws IOException {
    byte[] content = exchange.getRequestBody().readAllBytes();
    if (hits(Failure.STALLED)) {
      Patience.await("the stall ends", () -> !failures.contains(Failure.STALLED));
    }
    Response response = hits(Failure.FAILING) ? serverError() : execute(exchange, content);
    int length = response.body.length;
    if (hits(Failure.CUT)) {
      if (length > 0) {
        exchange.sendResponseHeaders(response.status, length);
        exchange.getResponseBody().write(response.body, 0, length / 2);
        exchange.getResponseBody().flush();
      }
      throw new IOException("makes the server close the connection");
    }
    try (exchange) {
      exchange.sendResponseHeaders(response.status, length == 0 ? -1 : length);
      if (length > 0) {
        exchange.getResponseBody().write(response.body);
      }
    }
  }

  private static Response serverError() {
    return ThreadLocalRandom.current().nextBoolean()
        ? Response.error(500, "InternalError")
        : Response.error(503, "SlowDown");
  }

  private Response execute(HttpExchange exchange, byte[] content) {
    URI uri = exchange.getRequestURI();
    if (!allows.test(exchange.getRequestMethod() + " " + uri)) {
      return Response.error(403, "AccessDenied");
    }
    return switch (exchange.getRequestMethod()) {
      case "PUT" -> {
        objects.put(uri.getPath(), content);
        exchange.getResponseHeaders().add("ETag", etag(content));
        yield Response.xml(200, "");
      }
      case "DELETE" -> {
        objects.remove(uri.getPath());
        yield Response.xml(204, "");
      }
      case "GET" -> parameter(uri, "list-type").isEmpty() ? get(exchange) : list(uri);
      default -> Response.error(501, "NotImplemented");
    };
  }

  private Response get(HttpExchange exchange) {
    byte[] content = objects.get(exchange.getRequestURI().getPath());
    if (content == null) {
      return Response.error(404, "NoSuchKey");
    }
    String expected = exchange.getRequestHeaders().getFirst("If-Match");
    if (expected != null && !expected.equals(etag(content))) {
      return Response.error(412, "PreconditionFailed");
    }
    exchange.getResponseHeaders().add("ETag", etag(content));
    String range = exchange.getRequestHeaders().getFirst("Range");
    if (range == null) {
      return new Response(200, content);
    }
    String[] bounds = range.substring("bytes=".length()).split("-", -1);
    int first = Integer.parseInt(bounds[0]);
    int last = (int) Math.min(content.length - 1L, Long.parseLong(bounds[1]));
    if (first > last) {
      return Response.error(416, "InvalidRange");
    }
    exchange
        .getResponseHeaders()
        .add("Content-Range", "bytes " + first + "-" + last + "/" + content.length);
    return new Response(206, Arrays.copyOfRange(content, first, last + 1));
  }

  private Response list(URI uri) {
    String bucket = uri.getPath().endsWith("/") ? uri.getPath() : uri.getPath() + "/";
    String prefix = bucket + parameter(uri, "prefix");
    return Response.xml(
        200,
        objects.tailMap(bucket + parameter(uri, "start-after"), false).entrySet().stream()
            .filter(object -> object.getKey().startsWith(prefix))
            .limit(PAGE_KEYS)
            .map(object ->
                "<Contents><Key>%s</Key><Size>%d</Size><ETag>%s</ETag></Contents>"
                    .formatted(
                        object.getKey().substring(bucket.length()),
                        object.getValue().length,
                        etag(object.getValue())))
            .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>")));
  }

  private static String parameter(URI uri, String name) {
    Matcher value = Pattern.compile("&" + name + "=([^&]*)").matcher("&" + uri.getRawQuery());
    return value.find() ? URLDecoder.decode(value.group(1), StandardCharsets.UTF_8) : "";
  }

  private static String etag(byte[] content) {
    return "\"" + Integer.toHexString(Arrays.hashCode(content)) + "\"";
  }

  @Override
  public void close() {
    failures.clear();
    server.stop(0);
    threads.shutdownNow();
  }
}
