package dev.partita.conformance.nemesis;

import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.Signer;
import dev.partita.testing.comparison.Endpoint;
import dev.partita.testing.comparison.EndpointUnavailableException;
import dev.partita.testing.comparison.HttpEndpoint;
import dev.partita.testing.generator.GeneratedOperation;
import dev.partita.testing.reference.Reply;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.AwsCredentials;

/**
 * Sends each request once, to a node that is ready. Each client has a node that it prefers: if that
 * is paused or cut off, others go on and change what it knows. Counts the answers and measures the
 * longest time without a successful one.
 */
final class Clients implements Endpoint {
  private static final String SUCCEEDED = "succeeded";
  private static final String WRITES = "all writes";
  private static final Duration PATIENCE_AMONG_FAULTS = Duration.ofSeconds(5);

  /**
   * Of reads, which may be given up at no cost. So a node that was paused finds some that began
   * after others had written, and must not answer them with what it knew before.
   */
  private static final Duration PATIENCE_OF_READS = Duration.ofSeconds(1);

  /** One request in this many goes to another node than the preferred one. */
  private static final int ELSEWHERE = 5;

  /**
   * Rejections that are immediate and last long. Without a pause they would flood the histories.
   */
  private static final Pattern OUTAGE = Pattern.compile("cannot check access|the disk is full");

  private static final Duration BACKOFF = Duration.ofMillis(200);

  private final ServerCluster cluster;
  private final BooleanSupplier areClocksWrong;
  private final AtomicInteger next = new AtomicInteger();

  /** The number of each client, which is a thread. */
  private final ThreadLocal<Integer> number = ThreadLocal.withInitial(next::getAndIncrement);

  private final Map<String, Endpoint> endpoints = new ConcurrentHashMap<>();
  private final Map<String, Integer> answers = new TreeMap<>();
  private volatile boolean faults;
  private final Map<String, Long> successes = new HashMap<>();
  private final Map<String, Long> longestGaps = new TreeMap<>();
  private final AtomicInteger succeeded = new AtomicInteger();
  private long start = System.nanoTime();

  Clients(ServerCluster cluster) {
    this(cluster, () -> false);
  }

  /** While {@code areClocksWrong}, a request is repeated if its signing time is rejected. */
  Clients(ServerCluster cluster, BooleanSupplier areClocksWrong) {
    this.areClocksWrong = areClocksWrong;
    this.cluster = cluster;
  }

  /** A start runs on one thread, which clients at full speed would starve on a small machine. */
  void yieldToStartingNodes() {
    if (cluster.hasStartingNode()) {
      LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
    }
  }

  /** How many requests have succeeded. */
  int succeeded() {
    return succeeded.get();
  }

  @Override
  public Reply send(GeneratedOperation operation) {
    while (true) {
      try {
        Reply reply = node(isRead(operation)).send(operation);
        count(operation, reply.succeeded() ? SUCCEEDED : reply.status() + " " + reply.errorType());
        String error = reply.message();
        boolean isRepeated = Signer.isSkewed(error) && areClocksWrong.getAsBoolean();
        if (isRepeated || OUTAGE.matcher(error).find()) {
          LockSupport.parkNanos(BACKOFF.toNanos());
        }
        if (!isRepeated) {
          return reply;
        }
      } catch (EndpointUnavailableException lost) {
        boolean isConnected =
            !(lost.getCause() instanceof ConnectException
                || lost.getCause() instanceof HttpConnectTimeoutException);
        if (isConnected) {
          count(operation, "no answer");
          throw lost;
        }
        // The node is about to start or to end, and has certainly not seen the request.
        Patience.pause();
      }
    }
  }

  /** The longest time without a successful write since {@link #expectFaults}. */
  synchronized long longestGapOfWritesMillis() {
    return longestGaps.getOrDefault(WRITES, 0L) / 1_000_000;
  }

  /**
   * From now on nodes do not always answer, and the clients wait for a few seconds only. Counts and
   * times begin anew.
   */
  void expectFaults() {
    faults = true;
    synchronized (this) {
      answers.clear();
      successes.clear();
      longestGaps.clear();
      start = System.nanoTime();
    }
  }

  private static boolean isRead(GeneratedOperation operation) {
    return operation.operation().name().contains("Get");
  }

  private Endpoint node(boolean isRead) {
    while (true) {
      List<ServerProcess> nodes = cluster.nodes();
      int client = number.get();
      int first = ThreadLocalRandom.current().nextInt(ELSEWHERE) == 0 ? client + 1 : client;
      for (int i = 0; i < nodes.size(); i++) {
        ServerProcess node = nodes.get((first + i) % nodes.size());
        if (node.isReady() && node.isAlive()) {
          Duration patience =
              !faults ? Patience.MAX : isRead ? PATIENCE_OF_READS : PATIENCE_AMONG_FAULTS;
          AwsCredentials key = cluster.signer().key();
          return endpoints.computeIfAbsent(
              node.address() + " " + patience,
              _ ->
                  new HttpEndpoint(
                          node.address(), key.accessKeyId(), key.secretAccessKey(), patience)
                      .once());
        }
      }
      Patience.pause();
    }
  }

  private synchronized void count(GeneratedOperation operation, String answer) {
    String name = operation.operation().name();
    answers.merge(name + ": " + answer, 1, Integer::sum);
    if (answer.equals(SUCCEEDED)) {
      succeeded.incrementAndGet();
      long now = System.nanoTime();
      for (String kind : isRead(operation) ? List.of(name) : List.of(name, WRITES)) {
        longestGaps.merge(kind, now - successes.getOrDefault(kind, start), Math::max);
        successes.put(kind, now);
      }
    }
  }

  /** How often each kind of answer came, and the longest time without a successful one. */
  synchronized String summary() {
    StringBuilder summary = new StringBuilder();
    answers.forEach((answer, count) -> summary.append("%8d %s%n".formatted(count, answer)));
    longestGaps.forEach((name, nanos) ->
        summary.append(
            "%8d ms at most between answers of %s%n".formatted(nanos / 1_000_000, name)));
    return summary.toString();
  }
}
