package dev.partita.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The server refuses requests that a proxy in front of it might read differently, and never treats
 * what follows them on the same connection as a request. In the test data | means the end of a
 * line.
 */
class AmbiguousRequestsTest {
  private static final String NEXT = "GET /smuggled HTTP/1.1\r\nHost: x\r\n\r\n";

  @ParameterizedTest
  @ValueSource(
      strings = {
        // Headers that continue on the next line.
        "GET / HTTP/1.1|Host: x|A: b| c||",
        "GET / HTTP/1.1|Host: x|A: b|\tc||",
        "GET / HTTP/1.1|Host: x|A: b| ||",
        "GET / HTTP/1.1|Host:| x||",
        "GET / HTTP/1.1| Host: x||",
        // Headers that must occur exactly once.
        "GET / HTTP/1.1||",
        "GET / HTTP/1.1|Host: x|Host: x||",
        "GET / HTTP/1.1|Host: x|host: y||",
        "GET / HTTP/1.0|Host: x|Host: y||",
        "GET / HTTP/1.1|Host: x|X-Amz-Target: a|x-amz-target: b||",
        "GET / HTTP/1.1|Host: x|X-Amz-Date: a|X-Amz-Date: b||",
        "GET / HTTP/1.1|Host: x|Authorization: a|Authorization: b||",
        "GET / HTTP/1.1|Host: x|Origin: http://localhost|Origin: http://a.b||",
        // Where the body ends.
        "POST / HTTP/1.1|Host: x|Content-Length: 1|Content-Length: 1||a",
        "POST / HTTP/1.1|Host: x|Content-Length: 1, 1||a",
        "POST / HTTP/1.1|Host: x|Content-Length: +1||a",
        "POST / HTTP/1.0|Connection: keep-alive|Content-Length: 1|Content-Length: 2||a",
        "POST / HTTP/1.1|Host: x|Content-Length: 1|Transfer-Encoding: chunked||0||",
        "POST / HTTP/1.1|Host: x|Transfer-Encoding: chunked|Transfer-Encoding:||0||",
        "POST / HTTP/1.1|Host: x|Transfer-Encoding: identity||0||",
        "POST / HTTP/1.1|Host: x|Transfer-Encoding : chunked||0||",
        "POST / HTTP/1.1|Host: x|Transfer-Encoding: \u000bchunked||0||",
        "GET / HTTP/1.1|Host: x|Sec-WebSocket-Key1: a|Sec-WebSocket-Key2: b||12345678",
        // Where a line ends.
        "GET / HTTP/1.1\nHost: x\n\n",
        "GET / HTTP/1.1|Host: x\nA: b||",
        "GET / HTTP/1.1|Host: x|\n",
        "GET / HTTP/1.1|Host: x|A: b\rC: d||",
        "GET / HTTP/1.1|Host: x|A: b\r||",
        "GET / HTTP/1.1|Host: x|A: b\u0000c||",
        // Where a word of the request line ends.
        "GET  / HTTP/1.1|Host: x||",
        "GET /  HTTP/1.1|Host: x||",
        "GET\t/ HTTP/1.1|Host: x||",
        "GET /\rHTTP/1.1|Host: x||",
        " GET / HTTP/1.1|Host: x||",
        "GET / x HTTP/1.1|Host: x||",
      })
  void areRefusedAndEndTheConnection(String lines) throws Exception {
    String request = lines.replace("|", "\r\n");
    AtomicInteger handled = new AtomicInteger();
    RequestHandler handler =
        (received, responder) -> {
          handled.incrementAndGet();
          TestServer.echo(received, responder);
        };
    try (TestServer server = new TestServer(handler)) {
      try (WireClient client = server.connect()) {
        client.send("GET /before HTTP/1.1\r\nHost: x\r\n\r\n" + request + NEXT);
        assertEquals("GET /before ", client.read().text());
        assertRefused(client);
      }
      try (WireClient client = server.connect()) {
        int half = request.length() / 2;
        client.send(request.substring(0, half));
        Thread.sleep(5);
        client.send(request.substring(half) + NEXT);
        assertRefused(client);
      }
      assertEquals(1, handled.get());
      server.awaitQuiet();
    }
  }

  private static void assertRefused(WireClient client) throws Exception {
    WireClient.Response response = client.read();
    assertEquals(400, response.status(), response.text());
    assertTrue(response.text().startsWith("bad request: "), response.text());
    assertEquals("close", response.header("Connection"));
    assertTrue(client.isEnded());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "||GET / HTTP/1.1|Host: x||",
        "GET / HTTP/1.0|Connection: keep-alive||",
        "GET / HTTP/1.1|host:x|A:  b c \t|A: |A:|B: \t d||",
        "GET / HTTP/1.1|Host:||",
        "GET / HTTP/1.1|Host: x|X-Other: 1|X-Other: 2||",
      })
  void whatIsClearIsServed(String lines) throws Exception {
    String request = lines.replace("|", "\r\n");
    HttpServerConfiguration.Builder anyHost = HttpServerConfiguration.builder().host("0.0.0.0");
    try (TestServer server = new TestServer(anyHost, TestServer::echo);
        WireClient client = server.connect()) {
      client.send(request + request);
      assertEquals("GET / ", client.read().text());
      assertEquals("GET / ", client.read().text());
      for (int i = 0; i < request.length(); i++) {
        client.send(request.substring(i, i + 1));
        Thread.sleep(1);
      }
      assertEquals("GET / ", client.read().text());
    }
  }
}
