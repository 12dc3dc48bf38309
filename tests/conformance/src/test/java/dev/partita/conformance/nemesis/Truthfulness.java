package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Probes a cluster with writes. Once they have failed through every node for some time, no node may
 * report {@code healthy}, and an alert rule must match. A node that fails them for that long while
 * another one serves must not be ready.
 */
final class Truthfulness implements AutoCloseable {
  /** What clients, operators and Prometheus see of a node. */
  interface View {
    boolean acceptsWrites(int node);

    boolean isReady(int node);

    /** Empty if the node gives none. */
    String verdict(int node);

    /** Empty if the scrape fails. */
    String metrics(int node);
  }

  private final View view;
  private final int nodes;
  private final @Nullable AlertRules rules;
  private final long limitNanos;
  private final FutureTask<Void> watcher = new FutureTask<>(this::watch);
  private final AtomicInteger judgements = new AtomicInteger();
  private volatile boolean isFailing;
  private volatile boolean isOutageHeld;
  private volatile boolean isStopped;

  /**
   * Starts probing.
   *
   * @param rules null to check only verdicts
   * @param limit how long probes may fail unreported
   */
  Truthfulness(View view, int nodes, @Nullable AlertRules rules, Duration limit) {
    this.view = view;
    this.nodes = nodes;
    this.rules = rules;
    this.limitNanos = limit.toNanos();
    Thread.ofPlatform().daemon().name("truthfulness").start(watcher);
  }

  static Truthfulness of(ServerCluster cluster, Liveness liveness, Path scratch)
      throws IOException {
    Control control = new Control(cluster);
    String token = control.createMetricsToken();
    // Otherwise a rejected token would pass for a node that is down.
    Patience.await("a scrape", () -> control.scrape(0, token).contains("partita_node_info"));
    View view =
        new View() {
          @Override
          public boolean acceptsWrites(int node) {
            return liveness.probe(node) == null;
          }

          @Override
          public boolean isReady(int node) {
            return control.notReadyReason(node) == null;
          }

          @Override
          public String verdict(int node) {
            return control.status(node).flatMap(status -> status.text("Verdict")).orElse("");
          }

          @Override
          public String metrics(int node) {
            return control.scrape(node, token);
          }
        };
    AlertRules rules = AlertRules.isAvailable() ? new AlertRules(scratch) : null;
    if (rules == null) {
      System.out.println("no check of alerts: that needs promtool");
    }
    return new Truthfulness(view, cluster.nodes().size(), rules, Duration.ofSeconds(30));
  }

  private Void watch() throws IOException, InterruptedException {
    for (int turn = 0; !isStopped; turn++) {
      long start = System.nanoTime();
      if (!view.acceptsWrites(turn % nodes)) {
        isFailing = true;
        followOutage(start);
        followReadyNode(turn % nodes);
        isFailing = false;
      }
      pause();
    }
    return null;
  }

  private void pause() throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(limitNanos / 30);
  }

  private void followReadyNode(int node) throws InterruptedException {
    long start = System.nanoTime();
    while (!isStopped && view.isReady(node)) {
      List<Boolean> accepts = askAll(view::acceptsWrites);
      if (accepts.get(node) || !accepts.contains(true)) {
        return;
      }
      assertTrue(
          System.nanoTime() - start < limitNanos,
          "node" + node + " is ready, but fails the probes that another node serves");
      pause();
    }
  }

  private boolean isDown() {
    return !isStopped && !askAll(view::acceptsWrites).contains(true);
  }

  private void followOutage(long start) throws IOException, InterruptedException {
    List<String> earlier = List.of();
    while (System.nanoTime() - start < limitNanos) {
      if (!isDown()) {
        return;
      }
      if (earlier.isEmpty() && System.nanoTime() - start > limitNanos / 2) {
        earlier = askAll(view::metrics);
      }
      pause();
    }
    long unreportedSince = Long.MAX_VALUE;
    while (true) {
      long elapsed = System.nanoTime() - start;
      List<String> verdicts = askAll(view::verdict);
      List<String> metrics = askAll(view::metrics);
      if (!isDown()) {
        return; // The reports may be from after the recovery.
      }
      boolean isSilent = rules != null && !rules.wouldFire(earlier, metrics);
      String report =
          "probes have failed for %d s: verdicts %s%s"
              .formatted(
                  TimeUnit.NANOSECONDS.toSeconds(elapsed),
                  verdicts,
                  isSilent ? ", and no alert would fire" : "");
      System.out.println(report);
      if (isSilent || verdicts.contains("healthy")) {
        unreportedSince = Math.min(unreportedSince, elapsed);
        // During a recovery, the reports may be a moment ahead of the first write.
        assertTrue(!isOutageHeld && elapsed - unreportedSince < limitNanos / 3, report);
      } else {
        unreportedSince = Long.MAX_VALUE;
        judgements.incrementAndGet();
      }
      pause();
    }
  }

  private <T> List<T> askAll(IntFunction<T> question) {
    List<CompletableFuture<T>> responses =
        IntStream.range(0, nodes)
            .mapToObj(node ->
                CompletableFuture.supplyAsync(
                    () -> question.apply(node), Thread::startVirtualThread))
            .toList();
    return responses.stream().map(CompletableFuture::join).toList();
  }

  /** Waits until an outage has been judged, and repeats {@code sustain} meanwhile. */
  void awaitJudgement(Runnable sustain) {
    int before = judgements.get();
    isOutageHeld = true;
    Patience.await(
        "the probes fail for long enough",
        () -> {
          sustain.run();
          return judgements.get() > before || watcher.isDone();
        });
    isOutageHeld = false;
  }

  /** Waits until a probe has succeeded, so that two faults do not count as one outage. */
  void awaitRecovery() {
    Liveness.await(() -> isFailing && !watcher.isDone() ? "the probes fail" : null);
  }

  boolean hasFailed() {
    return watcher.state() == Future.State.FAILED;
  }

  /** Stops probing, rethrows a violation, and returns a summary. */
  String judge() throws Exception {
    close();
    watcher.get(Patience.MAX.toSeconds(), TimeUnit.SECONDS);
    return "truthful reports of outages: " + judgements;
  }

  @Override
  public void close() {
    isStopped = true;
  }
}
