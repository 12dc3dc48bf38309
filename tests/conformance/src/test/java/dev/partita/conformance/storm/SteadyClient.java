package dev.partita.conformance.storm;

import dev.partita.conformance.RawClient;
import dev.partita.conformance.WireConnection;
import dev.partita.conformance.WireConnection.Response;
import dev.partita.testing.reference.Json;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A well-behaved client: some threads write small items and read them back, with pauses. Failed
 * requests are repeated, as in an SDK, and all attempts count as one wait.
 */
final class SteadyClient implements AutoCloseable {
  private static final String TABLE = "steady";
  private static final int THREADS = 4;
  private static final long PAUSE_MILLIS = 10;
  private static final long RETRY_MILLIS = 20;

  private final URI server;
  private final AtomicBoolean stopped = new AtomicBoolean();
  private final List<Worker> workers = new ArrayList<>();
  private Waits waits = new Waits();

  private SteadyClient(URI server) {
    this.server = server;
  }

  static SteadyClient start(URI server) {
    try (RawClient client = new RawClient(server)) {
      RawClient.Answer answer =
          client.post(
              "CreateTable",
              """
              {'TableName':'%s','BillingMode':'PAY_PER_REQUEST',
               'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],
               'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}]}\
              """
                  .formatted(TABLE));
      if (answer.status() != 200) {
        throw new IllegalStateException(answer.error());
      }
    }
    SteadyClient steady = new SteadyClient(server);
    for (int number = 0; number < THREADS; number++) {
      Worker worker = steady.new Worker(number);
      steady.workers.add(worker);
      worker.thread.start();
    }
    return steady;
  }

  /** One thread with its connection and its items. Each item is written once. */
  private final class Worker implements Runnable {
    private final Thread thread;
    private final int number;
    private int acknowledged;
    private @Nullable WireConnection connection;

    /** When the current request was first sent; 0 if there is none. */
    private volatile long sentNanos;

    Worker(int number) {
      this.number = number;
      this.thread = Thread.ofPlatform().name("steady-" + number).daemon().unstarted(this);
    }

    @Override
    public void run() {
      try {
        while (!stopped.get()) {
          String put =
              "{'TableName':'%s','Item':{'id':{'S':'%s'}}}".formatted(TABLE, id(acknowledged));
          if (untilServed("PutItem", put) != null) {
            acknowledged++;
          }
          Thread.sleep(PAUSE_MILLIS);
          if (acknowledged > 0) {
            getOne();
          }
          Thread.sleep(PAUSE_MILLIS);
        }
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      } finally {
        disconnect();
      }
    }

    private String id(int item) {
      return number + "-" + item;
    }

    private void getOne() throws InterruptedException {
      String id = id(ThreadLocalRandom.current().nextInt(acknowledged));
      String get =
          "{'TableName':'%s','ConsistentRead':true,'Key':{'id':{'S':'%s'}}}".formatted(TABLE, id);
      String found = untilServed("GetItem", get);
      if (found != null && !found.contains("\"" + id + "\"")) {
        waits().lost(id);
      }
    }

    /** The body of the response; null if the client was stopped before. */
    private @Nullable String untilServed(String operation, String body)
        throws InterruptedException {
      byte[] request = StormTables.request(operation, body);
      sentNanos = System.nanoTime();
      try {
        while (!stopped.get()) {
          String answer = trySend(request);
          if (answer != null) {
            waits().served(System.nanoTime() - sentNanos);
            return answer;
          }
          waits().refused();
          Thread.sleep(RETRY_MILLIS);
        }
        return null;
      } finally {
        sentNanos = 0;
      }
    }

    private @Nullable String trySend(byte[] request) {
      try {
        if (connection == null) {
          connection = new WireConnection(server);
        }
        connection.send(request);
        Response response = connection.receive();
        return response.status() == 200 ? response.text() : null;
      } catch (IOException cutOff) {
        disconnect();
        return null;
      }
    }

    private void disconnect() {
      try {
        if (connection != null) {
          connection.close();
        }
      } catch (IOException gone) {
        // Already closed.
      }
      connection = null;
    }

    /** Whether a current request was first sent before this time. */
    boolean hasWaitedSince(long nanos) {
      long sent = sentNanos;
      return sent != 0 && sent - nanos < 0;
    }
  }

  private synchronized Waits waits() {
    return waits;
  }

  /**
   * How long the client has waited since the last call. Waits for current requests, so that they
   * count in the period in which they were sent. Those without success within {@code max} count as
   * unserved.
   */
  Waits take(Duration max) throws InterruptedException {
    long now = System.nanoTime();
    for (Worker worker : workers) {
      while (worker.hasWaitedSince(now) && System.nanoTime() - now < max.toNanos()) {
        Thread.sleep(1);
      }
      if (worker.hasWaitedSince(now)) {
        waits().unserved();
      }
    }
    synchronized (this) {
      Waits taken = waits;
      waits = new Waits();
      return taken;
    }
  }

  /**
   * Stops the client and reads the whole table. Returns the acknowledged items that are missing.
   */
  Set<String> missing() throws InterruptedException {
    close();
    Set<String> missing = new HashSet<>();
    for (Worker worker : workers) {
      for (int item = 0; item < worker.acknowledged; item++) {
        missing.add(worker.id(item));
      }
    }
    try (RawClient client = new RawClient(server)) {
      String start = "";
      do {
        RawClient.Answer answer =
            client.post(
                "Scan", "{'TableName':'%s','ConsistentRead':true%s}".formatted(TABLE, start));
        if (answer.status() != 200) {
          throw new IllegalStateException(answer.error());
        }
        Json.ObjectOf page = answer.json();
        for (Json item : ((Json.ArrayOf) page.member("Items").orElseThrow()).elements()) {
          Json.ObjectOf id = (Json.ObjectOf) ((Json.ObjectOf) item).member("id").orElseThrow();
          missing.remove(id.text("S").orElseThrow());
        }
        Optional<Json> next = page.member("LastEvaluatedKey");
        start = next.map(key -> ",'ExclusiveStartKey':" + key.print()).orElse("");
      } while (!start.isEmpty());
    }
    return missing;
  }

  @Override
  public void close() {
    stopped.set(true);
    for (Worker worker : workers) {
      try {
        worker.thread.join();
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }
}
