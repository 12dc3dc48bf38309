package dev.partita.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CrossOriginTest {
  private static final String ASKING =
      String.join(
          "\r\n",
          "Access-Control-Request-Method: dog",
          "Access-Control-Request-Headers: cat, meerkat, mouse",
          "");

  private static HttpServerConfiguration.Builder allowing(String... origins) {
    return HttpServerConfiguration.builder().allowedOrigins(List.of(origins));
  }

  private static WireClient.Response send(TestServer server, String method, String headers)
      throws IOException {
    try (WireClient client = server.connect()) {
      client.send(method + " / HTTP/1.1\r\n" + headers + "Content-Length: 0\r\n\r\n");
      return client.read();
    }
  }

  private static void assertSaysNothing(WireClient.Response response) {
    assertTrue(response.headers().keySet().stream().noneMatch(name -> name.startsWith("access-")));
  }

  @Test
  void saysNothingToRequestsWithoutOrigin() throws Exception {
    try (TestServer server = new TestServer(TestServer::echo)) {
      for (String method : List.of("OPTIONS", "GET", "POST")) {
        WireClient.Response response = send(server, method, "Host: x\r\n" + ASKING);
        assertEquals(200, response.status());
        assertSaysNothing(response);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://localhost",
        "http://localhost:3000",
        "https://app.localhost:3000",
        "http://127.0.0.1:5173",
        "http://127.8.9.10",
        "http://[::1]:3000",
        "http://0.0.0.0:3000",
        "https://app.example",
        "http://other.example:8080",
        "chrome-extension://abcdefgh"
      })
  void pagesOfThisMachineAndOfAllowedOriginsMayCall(String origin) throws Exception {
    try (TestServer server =
        new TestServer(
            allowing(
                "https://App.Example:443",
                "http://other.example:8080",
                "chrome-extension://abcdefgh"),
            TestServer::echo)) {
      for (String method : List.of("GET", "POST")) {
        WireClient.Response response =
            send(
                server,
                method,
                "Host: x\r\nSec-Fetch-Site: cross-site\r\nOrigin: " + origin + "\r\n");
        assertEquals(method + " / ", response.text());
        assertEquals(origin, response.header("Access-Control-Allow-Origin"));
        assertEquals("Origin", response.header("Vary"));
        assertNotNull(response.header("Access-Control-Expose-Headers"));
        assertNull(response.header("Access-Control-Max-Age"));
        assertNull(response.header("Access-Control-Allow-Methods"));
        assertNull(response.header("Access-Control-Allow-Headers"));
      }
      WireClient.Response response =
          send(server, "OPTIONS", "Host: x\r\nOrigin: " + origin + "\r\n" + ASKING);
      assertEquals(200, response.status());
      assertEquals("", response.text());
      assertEquals(origin, response.header("Access-Control-Allow-Origin"));
      assertEquals("Origin", response.header("Vary"));
      assertNotNull(response.header("Access-Control-Max-Age"));
      assertEquals("dog", response.header("Access-Control-Allow-Methods"));
      assertEquals("cat, meerkat, mouse", response.header("Access-Control-Allow-Headers"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Origin: http://evil.example",
        "Origin: http://localhost.evil.example",
        "Origin: http://127.0.0.1.evil.example",
        "Origin: http://localhost:1@evil.example",
        "Origin: http://evil",
        "Origin: http://192.168.0.1",
        "Origin: ftp://localhost",
        "Origin: http://app.example",
        "Origin: https://app.example:8443",
        "Origin: null",
        "Origin: ",
        "Sec-Fetch-Site: cross-site",
        "Sec-Fetch-Site: same-site",
        "Origin: http://evil.example\r\nSec-Fetch-Site: same-origin"
      })
  void otherPagesAreRefusedAndSoAreTheirPreflights(String headers) throws Exception {
    try (TestServer server = new TestServer(allowing("https://app.example"), TestServer::echo)) {
      for (String method : List.of("OPTIONS", "GET", "POST")) {
        WireClient.Response response =
            send(server, method, "Host: localhost:8000\r\n" + headers + "\r\n" + ASKING);
        assertEquals(403, response.status());
        assertTrue(response.text().startsWith("foreign page: "), response.text());
        assertSaysNothing(response);
      }
    }
  }

  @Test
  void aRefusedRequestIsReadToItsEndAndTheNextOneServed() throws Exception {
    try (TestServer server = new TestServer(TestServer::echo);
        WireClient client = server.connect()) {
      client.post("/", "Origin: http://evil.example\r\n", new byte[200_000]);
      assertEquals(403, client.read().status());
      client.post("/", "", new byte[1]);
      assertEquals(200, client.read().status());
    }
  }

  @Test
  void requestsOfTheServersOwnPagesPass() throws Exception {
    try (TestServer server = new TestServer(TestServer::echo)) {
      for (String site : List.of("none", "same-origin")) {
        assertEquals(
            200, send(server, "GET", "Host: x\r\nSec-Fetch-Site: " + site + "\r\n").status());
      }
    }
  }

  @Test
  void allPagesPassWhereAllAreAllowed() throws Exception {
    try (TestServer server = new TestServer(allowing("*"), TestServer::echo)) {
      for (String origin : List.of("null", "http://evil.example")) {
        WireClient.Response response =
            send(server, "POST", "Host: evil.example\r\nOrigin: " + origin + "\r\n");
        assertEquals(200, response.status());
        assertEquals(origin, response.header("Access-Control-Allow-Origin"));
      }
      assertEquals(200, send(server, "GET", "Host: x\r\nSec-Fetch-Site: cross-site\r\n").status());
    }
  }

  @Test
  void aServerForThisMachineAnswersToNoNameThatAPageCouldBring() throws Exception {
    try (TestServer server = new TestServer(allowing("https://app.example"), TestServer::echo)) {
      for (String host :
          List.of(
              "localhost",
              "LOCALHOST:8000",
              "db.localhost:8000",
              "127.0.0.1:8000",
              "[::1]:8000",
              "192.168.0.1:8000",
              "dynamodb:8000",
              "host.docker.internal:8000",
              "app.example:8000")) {
        assertEquals(200, send(server, "GET", "Host: " + host + "\r\n").status(), host);
      }
      for (String host :
          List.of("evil.example", "evil.example:8000", "localhost.evil.example", "[::1", "a b")) {
        WireClient.Response response = send(server, "GET", "Host: " + host + "\r\n");
        assertEquals(403, response.status(), host);
        assertEquals("foreign host: " + host, response.text());
      }
    }
  }

  @Test
  void aServerForOtherMachinesAnswersToEveryNameButNotToEveryPage() throws Exception {
    try (TestServer server =
        new TestServer(HttpServerConfiguration.builder().host("0.0.0.0"), TestServer::echo)) {
      assertEquals(200, send(server, "POST", "Host: db.example\r\n").status());
      assertEquals(
          403, send(server, "POST", "Host: db.example\r\nOrigin: http://db.example\r\n").status());
    }
  }

  @Test
  void keepsAllowedOriginsFromThePrivatePath() throws Exception {
    try (TestServer server = new TestServer(allowing("*").privatePath("/own/"), TestServer::echo)) {
      for (String target : List.of("/own/x", "/own/?a", "http://other/own/x")) {
        for (String method : List.of("OPTIONS", "GET", "POST")) {
          try (WireClient client = server.connect()) {
            client.send(
                method
                    + " "
                    + target
                    + " HTTP/1.1\r\nHost: x\r\nOrigin: http://a.b\r\n"
                    + ASKING
                    + "Content-Length: 0\r\n\r\n");
            WireClient.Response response = client.read();
            assertEquals(method.equals("OPTIONS") ? 403 : 200, response.status());
            assertSaysNothing(response);
          }
        }
      }
      assertEquals(
          "http://a.b",
          send(server, "GET", "Host: x\r\nOrigin: http://a.b\r\n")
              .header("Access-Control-Allow-Origin"));
    }
  }

  @Test
  void echoesNothingUnprintable() throws Exception {
    try (TestServer server = new TestServer(allowing("*"), TestServer::echo)) {
      WireClient.Response response =
          send(
              server,
              "OPTIONS",
              "Host: x\r\nOrigin: a\r\nAccess-Control-Request-Headers: \u00e9\r\n");
      assertNull(response.header("Access-Control-Allow-Headers"));
      assertEquals("a", response.header("Access-Control-Allow-Origin"));
      assertSaysNothing(send(server, "OPTIONS", "Host: x\r\nOrigin: \u00e9\r\n"));
    }
  }
}
