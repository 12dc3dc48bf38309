package dev.partita.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BusyLoopTest {
  /** Below the smallest backlog that operating systems grant by default. */
  private static final int CLIENTS = 100;

  /** Under load a pass takes long, so a few connections per pass would take many seconds. */
  @Test
  void onePassOfTheEventLoopAcceptsAllWaitingConnections() throws Exception {
    CompletableFuture<Void> blocked = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    CompletableFuture<TestServer> started = new CompletableFuture<>();
    CompletableFuture<Integer> openAtNextRequest = new CompletableFuture<>();
    RequestHandler handler =
        (request, responder) -> {
          if (blocked.complete(null)) {
            released.join();
          } else {
            openAtNextRequest.complete(started.join().server.openConnections());
          }
          TestServer.echo(request, responder);
        };
    List<WireClient> clients = new ArrayList<>();
    try (TestServer server =
        new TestServer(HttpServerConfiguration.builder().eventLoops(1), handler)) {
      started.complete(server);
      try {
        clients.add(server.connect());
        clients.getFirst().post("/", "", new byte[0]);
        blocked.get();
        while (clients.size() < CLIENTS) {
          clients.add(server.connect());
          clients.getLast().post("/", "", new byte[0]);
        }
      } finally {
        released.complete(null);
      }
      for (WireClient client : clients) {
        assertEquals(200, client.read().status());
      }
      assertEquals(CLIENTS, openAtNextRequest.get());
    } finally {
      for (WireClient client : clients) {
        client.close();
      }
    }
  }
}
