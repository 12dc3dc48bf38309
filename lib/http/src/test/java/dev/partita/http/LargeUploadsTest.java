package dev.partita.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LargeUploadsTest {
  private static final byte[] BODY = new byte[1_000_000];

  private final BlockingQueue<Runnable> waiting = new LinkedBlockingQueue<>();
  private final RequestHandler handler =
      (request, responder) -> waiting.add(() -> TestServer.echo(request, responder));

  @Test
  void aLoweredLimitAdmitsOneLongestBodyUntilItRisesAgain() throws Exception {
    AtomicLong limit = new AtomicLong();
    try (TestServer server =
            new TestServer(
                HttpServerConfiguration.builder()
                    .requestBytesMax(BODY.length)
                    .bufferedBytesMax(16 << 20),
                handler);
        WireClient first = server.connect();
        WireClient second = server.connect()) {
      server.server.limitBufferedBytes(limit::get);
      first.post("/", "", BODY);
      Runnable held = waiting.take();
      assertFalse(isAdmitted(server, second));

      limit.set(Long.MAX_VALUE);
      while (!isAdmitted(server, second)) {
        assertTrue(server.server.bufferedBytes() >= BODY.length);
      }
      held.run();
      assertEquals(200, first.read().status());
    }
  }

  private boolean isAdmitted(TestServer server, WireClient client) throws Exception {
    long refused = server.server.refusedRequests();
    client.post("/", "", BODY);
    TestServer.await(
        "a decision", () -> server.server.refusedRequests() > refused || !waiting.isEmpty());
    Runnable admitted = waiting.poll();
    if (admitted != null) {
      admitted.run();
    }
    return client.read().status() == 200;
  }

  @Test
  void afterAnOverflowLargeBodiesAreRefusedSoonerAndSlowlyUntilRefusalsEnd() throws Exception {
    List<WireClient> clients = new ArrayList<>();
    try (TestServer server =
        new TestServer(
            HttpServerConfiguration.builder()
                .port(0)
                .requestBytesMax(1 << 20)
                .bufferedBytesMax(6 << 20),
            handler)) {
      for (int i = 0; i < 6; i++) {
        clients.add(server.connect());
      }
      List<Runnable> held = new ArrayList<>();
      for (WireClient client : clients.subList(0, 4)) {
        client.post("/", "", BODY);
        held.add(waiting.take());
      }
      long began = System.nanoTime();
      clients.get(4).post("/", "", BODY);
      TestServer.await("a refusal", () -> server.server.refusedRequests() == 1);

      // There is room for this one now.
      held.getFirst().run();
      assertEquals(200, clients.getFirst().read().status());
      clients.get(5).post("/", "", BODY);
      TestServer.await(
          "a decision", () -> server.server.refusedRequests() == 2 || !waiting.isEmpty());
      boolean isStillLimited = System.nanoTime() - began < 2_000_000_000L;
      assertTrue(waiting.isEmpty() || !isStillLimited, "admitted while memory was short");
      for (Runnable admitted = waiting.poll(); admitted != null; admitted = waiting.poll()) {
        admitted.run();
      }
      assertEquals(503, clients.get(4).read().status());
      assertTrue(System.nanoTime() - began >= 1_000_000_000L, "the refusal was not delayed");
      var _ = clients.get(5).read();

      Thread.sleep(2_000);
      clients.get(4).post("/", "", BODY);
      waiting.take().run();
      assertEquals(200, clients.get(4).read().status());
      for (int i = 1; i < 4; i++) {
        held.get(i).run();
        assertEquals(200, clients.get(i).read().status());
      }
      for (WireClient client : clients) {
        client.close();
      }
      server.awaitQuiet();
    }
  }
}
