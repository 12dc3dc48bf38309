package dev.partita.conformance.budget;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.ContainerMemory;
import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.budget.Probe.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/** Sends requests on many connections at once, and watches the server meanwhile. */
final class Floods implements AutoCloseable {
  private static final Pattern INPUTS =
      Pattern.compile(System.getProperty("partita.routes.inputs", ""));
  private static final int CONNECTIONS = 32;

  /** Of the longest bodies, fewer connections already offer more than the whole heap. */
  private static final int OFFERED_BYTES_MAX = 192 << 20;

  /** An idle server refuses a request only while it still releases the memory of others. */
  private static final int ATTEMPTS_MAX = 100;

  private final ServerProcess server;
  private final boolean measuresMemory;
  private final ExecutorService clients = Executors.newCachedThreadPool();
  private final Set<String> faults = new TreeSet<>();
  private ContainerMemory peak = new ContainerMemory(0, 0);

  /** A request of about {@code bytes}. */
  record Flood(String name, Probe probe, int bytes) {}

  /** Measuring memory reads the kernel's table of sockets, and takes almost half a processor. */
  Floods(ServerProcess server, boolean measuresMemory) {
    this.server = server;
    this.measuresMemory = measuresMemory;
  }

  /** Divides the connections among the requests. One that is always refused is then sent alone. */
  void send(List<Flood> all) throws Exception {
    Map<Flood, List<Future<Outcome>>> sent = new LinkedHashMap<>();
    for (Flood flood : all.stream().filter(one -> INPUTS.matcher(one.name).find()).toList()) {
      int connections = Math.min(CONNECTIONS, OFFERED_BYTES_MAX / Math.max(1, flood.bytes));
      sent.put(
          flood,
          Collections.nCopies(Math.ceilDiv(connections, all.size()), flood.probe).stream()
              .map(probe -> clients.submit(probe::send))
              .toList());
    }
    String names = all.stream().map(Flood::name).toList().toString();
    while (measuresMemory
        && !sent.values().stream().flatMap(List::stream).allMatch(Future::isDone)) {
      ContainerMemory now;
      try {
        now = ContainerMemory.of(server);
      } catch (AssertionError exited) {
        throw new AssertionError("the server ended at " + names, exited);
      }
      peak = now.bytes() > peak.bytes() ? now : peak;
      Patience.pause();
    }
    for (var entry : sent.entrySet()) {
      List<Outcome> outcomes = new ArrayList<>();
      for (Future<Outcome> outcome : entry.getValue()) {
        outcomes.add(outcome.get());
      }
      if (outcomes.stream().allMatch(Outcome.RETRY::equals)) {
        outcomes.add(alone(entry.getKey().name, entry.getKey().probe));
      }
      if (outcomes.contains(Outcome.FAULT)) {
        faults.add(entry.getKey().name);
      }
    }
    assertAlive(names);
  }

  /** An idle server must decide: it may not ask for a retry forever. */
  Outcome alone(String name, Probe probe) throws IOException {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      Outcome outcome = probe.send();
      assertAlive(name);
      if (outcome != Outcome.RETRY) {
        return outcome;
      }
      Patience.pause();
    }
    throw new AssertionError("an idle server always asks for a retry of " + name);
  }

  private void assertAlive(String name) {
    assertTrue(server.isAlive(), () -> "the server ended at " + name);
  }

  /** Checks that the server still runs, and had no internal error. */
  void assertSurvived() {
    assertAlive("the end");
    assertEquals(Set.of(), faults, "internal errors");
  }

  /** The most memory that a container would have been charged for. */
  ContainerMemory peak() {
    assertTrue(peak.bytes() > 0, "memory was not measured");
    return peak;
  }

  @Override
  public void close() {
    clients.shutdownNow();
    server.close();
  }
}
