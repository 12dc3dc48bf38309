package dev.partita.peer;

import com.sun.management.OperatingSystemMXBean;
import dev.partita.base.Clock;
import dev.partita.base.ClusterId;
import dev.partita.base.Formats;
import dev.partita.base.NodeId;
import dev.partita.base.RandomSource;
import dev.partita.base.ThreadScheduler;
import dev.partita.base.Transport.Reply;
import dev.partita.base.Transport.Request;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Measures round trips between two nodes in one process over the loopback interface, with requests
 * of 300 bytes and answers of 30: a main program, no test. Arguments: seconds for each line.
 */
final class PeerBenchmark {
  private static final NodeId BOB = new NodeId("bob");
  private static final int KIND = 1;
  private static final int SAMPLES_MAX = 1 << 22;

  private final PeerNetwork alice;
  private final long nanosMax;
  private final long[] latencies = new long[SAMPLES_MAX];

  private PeerBenchmark(PeerNetwork alice, long nanosMax) {
    this.alice = alice;
    this.nanosMax = nanosMax;
  }

  /** The program. */
  public static void main(String[] arguments) throws Exception {
    long seconds = arguments.length == 0 ? 5 : Long.parseLong(arguments[0]);
    for (boolean tls : new boolean[] {false, true}) {
      try (ThreadScheduler scheduler = new ThreadScheduler("scheduler", 1);
          PeerNetwork alice = start("alice", tls, scheduler);
          PeerNetwork bob = start("bob", tls, scheduler)) {
        alice.start();
        bob.receive(KIND, (_, _, responder) -> responder.answer(new byte[30]));
        alice.know(BOB, bob.start());
        TestNodes.await("a connection", () -> TestNodes.isConnected(alice, BOB));
        new PeerBenchmark(alice, 3_000_000_000L).run("warm-up", 64);
        PeerBenchmark benchmark = new PeerBenchmark(alice, seconds * 1_000_000_000);
        for (int atATime : new int[] {1, 16, 256}) {
          benchmark.run(tls ? "TLS" : "plain", atATime);
        }
      }
    }
  }

  private static @Nullable TestCertificates certificates;

  private static PeerNetwork start(String node, boolean tls, ThreadScheduler scheduler)
      throws IOException {
    if (certificates == null) {
      Path directory = Files.createTempDirectory("peer-benchmark");
      certificates = new TestCertificates(directory, new ClusterId("shop"));
    }
    return new PeerNetwork(
        new PeerConfiguration(
            TestNodes.CLUSTER,
            new NodeId(node),
            "127.0.0.1",
            0,
            Formats.CURRENT,
            tls ? certificates.issue(node) : null,
            PeerConfiguration.Limits.DEFAULT),
        Clock.SYSTEM,
        scheduler,
        RandomSource.SYSTEM);
  }

  /** Keeps so many requests on their way, and prints a line. */
  private void run(String name, int atATime) throws InterruptedException {
    Semaphore free = new Semaphore(atATime);
    AtomicInteger count = new AtomicInteger();
    AtomicInteger failures = new AtomicInteger();
    OperatingSystemMXBean process =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    long processorBefore = process.getProcessCpuTime();
    long start = System.nanoTime();
    while (System.nanoTime() - start < nanosMax) {
      free.acquire();
      long sent = System.nanoTime();
      alice.send(
          BOB,
          new Request(KIND, new byte[300], 30, 10_000),
          reply -> {
            latencies[count.getAndIncrement() % SAMPLES_MAX] = System.nanoTime() - sent;
            if (!(reply instanceof Reply.Answer)) {
              failures.incrementAndGet();
            }
            free.release();
          });
    }
    free.acquire(atATime);
    double seconds = (System.nanoTime() - start) / 1e9;
    double processorMicros = (process.getProcessCpuTime() - processorBefore) / 1e3;
    int samples = Math.min(count.get(), SAMPLES_MAX);
    Arrays.sort(latencies, 0, samples);
    System.out.printf(
        Locale.ROOT,
        "%-7s %3d at a time: %7.0f/s, p50 %5.0f us, p99 %6.0f us, %4.1f us of processor each,"
            + " %d failed%n",
        name,
        atATime,
        count.get() / seconds,
        latencies[samples / 2] / 1e3,
        latencies[(int) (samples * 0.99)] / 1e3,
        processorMicros / count.get(),
        failures.get());
  }
}
