package dev.partita.conformance;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Idle JVMs in which servers have run. Loading and compiling the program's code takes most of the
 * processor time of a short-lived server, and the next server in the same JVM saves it.
 */
public final class JvmPool {
  /** Separate pools, because a single server warms up little of the code of a cluster node. */
  public static final JvmPool SINGLE_SERVERS = new JvmPool();

  public static final JvmPool CLUSTER_NODES = new JvmPool();

  private static final int IDLE_MAX = 6;

  /** The data directories of servers that were stopped cleanly to reuse their JVM. */
  private static final Set<Path> CLOSED = new HashSet<>();

  private final Deque<ServerJvm> idle = new ArrayDeque<>();

  private JvmPool() {}

  /** The JVM that was used last, or else a new one. */
  synchronized ServerJvm take(Supplier<ServerJvm> newJvm) {
    idle.removeIf(jvm -> !jvm.process().isAlive());
    return idle.isEmpty() ? newJvm.get() : idle.pop();
  }

  /** Returns false if the pool is full. */
  synchronized boolean offer(ServerJvm jvm) {
    return idle.size() < IDLE_MAX && idle.offerFirst(jvm);
  }

  static synchronized void recordClosed(Path dataDirectory) {
    CLOSED.add(dataDirectory);
  }

  /** Keeps a test from mistaking a clean stop for a crash. */
  static synchronized void checkNotClosed(Path dataDirectory) {
    if (CLOSED.contains(dataDirectory)) {
      throw new IllegalStateException(
          "call kill or stop instead of close before restarting " + dataDirectory);
    }
  }
}
