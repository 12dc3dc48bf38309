package dev.partita.bench.compare;

import dev.partita.base.Clock;
import dev.partita.bench.Benchmark;
import dev.partita.bench.BenchmarkReport;
import dev.partita.bench.BenchmarkSettings;
import dev.partita.bench.Call;
import dev.partita.bench.CallLoad;
import dev.partita.bench.KeyDistribution;
import dev.partita.bench.Operation;
import dev.partita.bench.OperationMix;
import dev.partita.bench.harness.Items;
import dev.partita.bench.mongo.MongoLoad;
import dev.partita.bench.mongo.ReplicaSet;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.SplittableRandom;

/** A running system, and how the generator loads it. All requests go to one of its nodes. */
final class Contestant {
  private static final int DATA_PER_MEMORY = 10;
  private static final double ERROR_RATIO_MAX = 0.001;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String TABLE = "bench";

  final Subject subject;

  /** Changes when nodes restart. */
  Servers.Running running;

  private final Clock clock;
  private final PrintStream silent = new PrintStream(OutputStream.nullOutputStream());
  private final int itemBytes;
  private final long keys;

  /** New for each measurement, which would otherwise find the last one's keys in the cache. */
  private long seed;

  Contestant(
      Subject subject, Servers.Running running, ComparisonSettings.Sizes sizes, Clock clock) {
    this.subject = subject;
    this.running = running;
    this.clock = clock;
    boolean isSized = subject == Subject.LARGE || subject == Subject.SMALL;
    long bytes =
        ((long) sizes.largeMemoryMebibytes() << 20)
            * (subject == Subject.LARGE ? DATA_PER_MEMORY : 1);
    this.itemBytes = isSized ? sizes.largeItemBytes() : Items.USUAL_BYTES;
    this.keys = isSized ? bytes / itemBytes : sizes.keys();
  }

  boolean isPartita() {
    return subject != Subject.ETCD && subject != Subject.MONGODB && subject != Subject.BARE;
  }

  /** The size of all items by AWS's rules. */
  long dataBytes() {
    return keys * itemBytes;
  }

  /** Creates the table, and writes all items if {@code fill} is set. */
  void prepare(boolean fill, PrintStream progress) throws IOException, InterruptedException {
    if (subject == Subject.MONGODB) {
      ReplicaSet.fill(ReplicaSet.primary(running.nodes()), fill ? keys : 0, itemBytes);
    } else if (subject != Subject.ETCD && subject != Subject.NEW_CLUSTER) {
      Load load = fill ? Load.GET_64 : Load.PUT_64;
      new Benchmark(settings(running.nodes().getFirst(), load), clock, progress).prepare();
    }
  }

  void createTable(Load load) throws IOException, InterruptedException {
    new Benchmark(settings(running.nodes().getFirst(), load), clock, silent).prepare();
  }

  /** Sends a load to a node of Partita. */
  BenchmarkReport send(URI node, Load load, Duration settle, Duration duration)
      throws IOException, InterruptedException {
    return new Benchmark(settings(node, load), clock, silent).measure(settle, duration);
  }

  BenchmarkReport measure(Scenarios scenarios, Load load, Duration settle, Duration duration)
      throws IOException, InterruptedException {
    seed++;
    if (subject == Subject.NEW_CLUSTER) {
      return scenarios.newCluster(this, load, duration);
    } else if (load == Load.BESIDE_FLOOD) {
      return scenarios.besideFlood(this, duration);
    } else if (load == Load.RESTART) {
      return scenarios.rollingRestart(this);
    } else if (subject == Subject.MONGODB) {
      return new CallLoad(settings(ReplicaSet.primary(running.nodes()), load), clock, silent)
          .measure(new MongoLoad(load.operation, keys, itemBytes, seed), settle, duration);
    } else if (subject == Subject.ETCD) {
      // Its best case: the leader forwards nothing.
      return new CallLoad(settings(Probes.etcdLeader(running.nodes()), load), clock, silent)
          .measure(load.label, random -> () -> etcdPut(random), settle, duration);
    } else if (load.isSentToOthers()) {
      Items items = new Items(TABLE, keys, itemBytes);
      return new CallLoad(settings(running.nodes().getFirst(), load), clock, silent)
          .measure(load.label, random -> () -> items.put(random), settle, duration);
    }
    return send(running.nodes().getFirst(), load, settle, duration);
  }

  private Call etcdPut(SplittableRandom random) {
    byte[] value = new byte[Items.USUAL_BYTES];
    random.nextBytes(value);
    // Twelve letters and digits are valid Base64.
    return Call.post(
        Operation.PUT,
        "/v3/kv/put",
        "{\"key\":\"use"
            + (100_000_000 + random.nextLong(keys))
            + "\",\"value\":\""
            + Base64.getEncoder().encodeToString(value)
            + "\"}");
  }

  /** The CPU time of all its processes since they started. */
  long cpuNanos() {
    return running.processes().stream()
        .mapToLong(process -> process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos())
        .sum();
  }

  private BenchmarkSettings settings(URI node, Load load) {
    return new BenchmarkSettings(
        new BenchmarkSettings.Target(
            node,
            "us-east-1",
            Optional.empty(),
            new BenchmarkSettings.Table(
                load == Load.FLOOD ? "flooded" : TABLE, 0, Optional.empty())),
        new BenchmarkSettings.Workload(
            OperationMix.only(load.operation),
            itemBytes,
            keys,
            KeyDistribution.UNIFORM,
            1,
            1,
            load.isStrong(),
            seed,
            /* incompressible= */ true),
        new BenchmarkSettings.Pace(
            load.rate(), load.connections, 1, Duration.ZERO, TIMEOUT, TIMEOUT),
        false,
        BenchmarkSettings.Filling.AUTO,
        ERROR_RATIO_MAX);
  }
}
