package dev.partita.dax;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.dax.cbor.Cbor;
import dev.partita.dax.cbor.CborReader;
import dev.partita.dax.cbor.CborWriter;
import dev.partita.dax.codec.Arguments;
import dev.partita.dax.codec.Json;
import dev.partita.dax.codec.Method;
import dev.partita.dax.metrics.DaxMetric;
import dev.partita.dax.port.Caller;
import dev.partita.dax.port.DaxCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Discovery, bad input and slow clients. */
class ConnectionsTest extends ServerFixture {
  /** Each node as address, port and role. */
  private List<String> endpoints() throws IOException {
    List<String> nodes = new ArrayList<>();
    for (CborReader node : Arguments.elements(one.send(Method.ENDPOINTS.request()).payload())) {
      Map<Integer, CborReader> fields = new HashMap<>();
      int length = node.container(Cbor.MAP);
      while (node.hasNext(length, fields.size())) {
        fields.put(node.smallInteger(), new CborReader(node.raw()));
      }
      String host = InetAddress.getByAddress(fields.get(2).content(Cbor.BYTES)).getHostAddress();
      nodes.add(host + ":" + fields.get(3).integer() + " " + fields.get(4).integer());
    }
    return nodes;
  }

  @Test
  void discoveryNamesTheServerItsAdvertisedAddressOrTheCluster() throws Exception {
    assertEquals(List.of("127.0.0.1:" + server.address().getPort() + " 1"), endpoints());
    advertise = "127.0.0.9:77";
    restart();
    assertEquals(List.of("127.0.0.9:77 1"), endpoints());
    assertEquals("dax://127.0.0.9:77", server.url());
    members.add(new DaxCluster.Member(1, new InetSocketAddress(5)));
    members.add(new DaxCluster.Member(2, new InetSocketAddress("127.0.0.2", 6)));
    assertEquals(List.of("127.0.0.1:5 1", "127.0.0.2:6 2"), endpoints());
  }

  @Test
  void theBackendLearnsTheCaller() throws Exception {
    byte[] signed = "AWS4-HMAC-SHA256\nt\n20260101/eu-west-1/dax/aws4_request\nh".getBytes(UTF_8);
    one.send(Method.AUTHORIZE_CONNECTION.request().text("AKID").text("").bytes(signed).nil().nil());
    assertEquals(new Caller("AKID", "eu-west-1"), miss("x").caller());
  }

  @Test
  void aWrongMagicClosesTheConnectionAtOnce() throws Exception {
    assertEquals(-1, connect("G".getBytes(UTF_8)).socket.getInputStream().read());
  }

  @ParameterizedTest
  @CsvSource({
    "0107, unknown method 7",
    "021a1b2bcf02, unknown method",
    "011a0fb0cc6a5a01000001, exceeds 16777216 bytes",
    "011a0fb0cc6a9bffffffffffffffff, exceeds 16777216 bytes",
    "011a0fb0cc6a8181818181818181818181818181818181, nested too deeply",
    "011a0fb0cc6aff, unsupported initial byte",
    "011a0fb0cc6a5f, unsupported initial byte"
  })
  void aStreamThatCannotBeFollowedGetsAnErrorAndIsClosed(String hex, String message)
      throws Exception {
    String error = one.send(new CborWriter().raw(HexFormat.of().parseHex(hex))).error();
    assertTrue(error.contains(message), error);
    one.awaitClosed();
  }

  @Test
  void aCompleteButMalformedRequestLeavesTheConnectionUsable() throws Exception {
    String error = one.send(Method.GET_ITEM.request().integer(1).nil().nil()).error();
    assertTrue(error.startsWith("ValidationException: Malformed DAX request"), error);
    miss("x");
  }

  @Test
  void aSmallRequestCannotExpandWithoutLimit() throws Exception {
    CborWriter item = new CborWriter().integer(one.define("v")).array(2_000_000);
    IntStream.range(0, 2_000_000).forEach(_ -> item.nil());
    String error = one.send(TestClient.keyed(Method.PUT_ITEM, "k").bytes(item).nil()).error();
    assertTrue(error.contains("Request size exceeded"), error);
  }

  @Test
  void pipelinedRequestsAreAnsweredInOrder() throws Exception {
    backend.automatic =
        (_, body) ->
            TestBackend.response(200, found(Json.parse(body).get("Key").get("pk").get("S").text()));
    for (int i = 0; i < 200; i++) {
      one.get("key" + i % 50);
    }
    for (int i = 0; i < 200; i++) {
      assertEquals("key" + i % 50, one.value());
    }
  }

  @Test
  void clientsThatStallAreDisconnected() throws Exception {
    tick = Duration.ofMillis(2);
    restart();
    one.send(Method.GET_ITEM.request());
    connect(new byte[0]).awaitClosed();
    one.awaitClosed();
  }

  @Test
  void aClientThatHoardsMemoryGivesWayAndDelaysNoSmallRequest() throws Exception {
    String large = "x".repeat(400_000);
    backend.automatic =
        (_, body) -> TestBackend.response(200, found(body.length > 100 ? large : "small"));
    CborWriter upload =
        Method.PUT_ITEM.request().head(Cbor.BYTES, 15 << 20).raw(new byte[12 << 20]);
    two.send(upload);
    String key = "k".repeat(100);
    assertEquals(large, one.get(key).value());
    assertEquals("small", one.get("k").value());
    one.put("k", large.repeat(5)).payload();
    two.awaitClosed();
  }

  @Test
  void concurrentLargeWritesWaitForMemory() throws Exception {
    backend.automatic = (_, _) -> TestBackend.response(200, "{}");
    long list = one.define("v");
    List<TestClient> clients = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      clients.add(connect(TestClient.PREAMBLE).put("key" + i, list, "x".repeat(400_000)));
    }
    for (TestClient client : clients) {
      client.payload();
    }
    assertEquals(0, metric(DaxMetric.FAILED_REQUESTS));
  }

  @Test
  void aClientThatDoesNotReadIsServedNoFurther() throws Exception {
    miss("x".repeat(400_000));
    CborWriter flood = new CborWriter();
    for (int i = 0; i < 1000; i++) {
      flood.raw(TestClient.keyed(Method.GET_ITEM, "k").nil().toBytes());
    }
    two.send(flood);
    await(() -> metric(DaxMetric.ITEM_CACHE_HITS) > 0);
    endpoints();
    assertTrue(metric(DaxMetric.ITEM_CACHE_HITS) < 200);
    for (int i = 0; i < 200; i++) {
      assertEquals(400_000, two.value().length());
    }
  }

  /** Opens another connection, and returns whether it is served. */
  private boolean tryConnect() {
    try {
      TestClient client = connect(TestClient.PREAMBLE);
      client.send(Method.ENDPOINTS.request()).payload();
      one = client;
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  @Test
  void idleConnectionsMakeRoomForNewOnes() throws Exception {
    tick = Duration.ofMillis(50);
    restart();
    for (int i = 0; i < 1100; i++) {
      await(this::tryConnect);
    }
    assertTrue(metric(DaxMetric.CLIENT_CONNECTIONS) <= 1024);
    miss("served");
  }

  @Test
  void connectionsInUseAreNotEvicted() throws Exception {
    tick = Duration.ofHours(1);
    restart();
    for (int i = 2; i < 1024; i++) {
      assertTrue(tryConnect());
    }
    assertFalse(tryConnect());
    two.send(Method.ENDPOINTS.request()).payload();
  }
}
