package dev.partita.monitoring.notification;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.partita.monitoring.notification.DeliveryQueue.Limits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NotificationsTest {
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final Duration SHORT = Duration.ofMillis(100);
  private static final byte[] MESSAGE = "{}".getBytes(UTF_8);

  @TempDir private Path directory;
  private final List<HttpServer> servers = new ArrayList<>();
  private final BlockingQueue<String> outcomes = new LinkedBlockingQueue<>();

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  private Webhook webhook(HttpHandler handler) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    servers.add(server);
    server.createContext("/", handler);
    server.start();
    return new Webhook(URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/hook"));
  }

  private Command command(String script) throws IOException {
    Path file = Files.writeString(directory.resolve("on alarm"), "#!/bin/sh\n" + script + "\n");
    assertTrue(file.toFile().setExecutable(true));
    return new Command(file);
  }

  private void send(DeliveryQueue queue, byte[] message) {
    queue.send(message, failure -> outcomes.add(failure == null ? "delivered" : failure));
  }

  @ParameterizedTest
  @CsvSource({"2, 3, delivered", "9, 3, the webhook returned status 503"})
  void failuresAreRetriedUpToTheLimit(int failures, int attempts, String outcome) throws Exception {
    List<String> bodies = new CopyOnWriteArrayList<>();
    Webhook hook =
        webhook(exchange -> {
          bodies.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          exchange.sendResponseHeaders(bodies.size() <= failures ? 503 : 204, -1);
          exchange.close();
        });
    try (DeliveryQueue queue = new DeliveryQueue(hook, new Limits(1, 9, 3, LONG, Duration.ZERO))) {
      send(queue, MESSAGE);
      assertEquals(outcome, outcomes.take());
    }
    assertEquals(attempts, bodies.stream().filter("{}"::equals).count());
  }

  @Test
  void redirectsAreNotFollowed() throws Exception {
    List<String> paths = new CopyOnWriteArrayList<>();
    Webhook hook =
        webhook(exchange -> {
          paths.add(exchange.getRequestURI().getPath());
          exchange.getResponseHeaders().add("Location", "/elsewhere");
          exchange.sendResponseHeaders(307, -1);
          exchange.close();
        });
    assertEquals("the webhook returned status 307", hook.deliver(MESSAGE, LONG));
    assertEquals(List.of("/hook"), paths);
  }

  @Test
  void aResponseThatNeverEndsTimesOut() throws Exception {
    Webhook hook = webhook(exchange -> exchange.sendResponseHeaders(200, 0));
    assertEquals("the webhook timed out", hook.deliver(MESSAGE, SHORT));
  }

  @Test
  void aCommandGetsTheMessageOnlyAsInput() throws Exception {
    String text = "$(echo a) `echo b`; 'c' \"d\"\né";
    Command command = command("{ echo $#; cat; } > \"$0.out\"");
    assertNull(command.deliver(text.getBytes(UTF_8), LONG));
    assertEquals("0\n" + text, Files.readString(directory.resolve("on alarm.out")));
  }

  @Test
  void aCommandThatFailsOrHangsIsReported() throws Exception {
    byte[] large = new byte[1 << 20];
    assertEquals("the command exited with 3", command("exit 3").deliver(large, LONG));
    assertEquals("the command timed out", command("exec sleep 600").deliver(large, SHORT));
    assertEquals(
        "the command failed to start", new Command(directory.resolve("gone")).deliver(large, LONG));
  }

  @Test
  void theQueueIsBoundedAndKeepsItsOrder() throws Exception {
    CountDownLatch started = new CountDownLatch(1);
    CountDownLatch released = new CountDownLatch(1);
    Destination slow =
        (message, _) -> {
          started.countDown();
          released.await();
          return "length " + message.length;
        };
    try (DeliveryQueue queue = new DeliveryQueue(slow, new Limits(2, 10, 1, LONG, LONG))) {
      send(queue, new byte[1]);
      started.await();
      for (int length : new int[] {2, 9, 3, 1}) {
        send(queue, new byte[length]);
      }
      released.countDown();
      String full = "the notification queue is full or closed";
      for (String expected : List.of(full, full, "length 1", "length 2", "length 3")) {
        assertEquals(expected, outcomes.take());
      }
    }
  }

  @Test
  void closingKillsARunningCommand() throws Exception {
    Path pid = directory.resolve("on alarm.pid");
    Command command = command("echo $$ > \"$0.new\"; mv \"$0.new\" \"$0.pid\"; exec sleep 600");
    ProcessHandle process;
    try (DeliveryQueue queue = new DeliveryQueue(command, new Limits(1, 9, 1, LONG, LONG))) {
      send(queue, MESSAGE);
      while (!Files.exists(pid)) {
        Thread.sleep(10);
      }
      process = ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();
    }
    assertFalse(process.onExit().get(2, TimeUnit.MINUTES).isAlive());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "secret",
        "file:///secret",
        "http:secret",
        "http://a:secret@localhost/",
        "http://["
      })
  void invalidWebhooksAreRejectedWithoutBeingQuoted(String url) {
    NotificationSettings settings = new NotificationSettings(url, "");
    assertEquals(1, settings.errors().size());
    assertFalse((settings + " " + settings.errors()).contains("secret"));
  }

  @Test
  void aCommandMustBeAnExecutableFile() throws IOException {
    assertEquals(1, new NotificationSettings("", directory.toString()).errors().size());
    assertEquals(1, new NotificationSettings("", "echo alarm").errors().size());
    assertEquals(
        List.of(), new NotificationSettings("", command("").program().toString()).errors());
  }
}
