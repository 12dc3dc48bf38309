package dev.partita.engine.balance;

import static dev.partita.engine.balance.Dimension.BYTES;
import static dev.partita.engine.balance.Dimension.LOAD;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * A quarter more nodes join a large cluster with 1.6 TB of items per node, in groups of uneven size
 * and load. {@code -Dpartita.balance.nodes} changes its size.
 */
class LargeClusterTest {
  private static final int NODES = Integer.getInteger("partita.balance.nodes", 100);
  private static final long GB = 1_000_000_000L;
  private static final long BYTES_PER_NODE = 1_600 * GB;
  private static final long GROUP_BYTES = 53 * GB;
  private static final int REPLICAS_MAX = 128;

  @Test
  void settlesAndThenProposesNothing() {
    SplittableRandom random = new SplittableRandom(Long.getLong("partita.seed", 0));
    int groups = (int) (NODES * BYTES_PER_NODE / GROUP_BYTES);
    ModelCluster cluster = new ModelCluster(BalanceSettings.DEFAULT, groups);
    cluster.processors = 32;
    cluster.join(NODES * 4 / 5, 3, REPLICAS_MAX);
    long total = 0;
    for (int group = 1; group <= groups; group++) {
      // From about 38 to 68 GB. The loads of groups, and of their partitions, are log-normal.
      int partitions = random.nextInt(5, 10);
      double heat = Math.exp(1.5 * random.nextGaussian());
      for (int partition = 0; partition < partitions; partition++) {
        long bytes = random.nextLong(5 * GB, 10 * GB);
        cluster.put(group, bytes, 19 * heat * Math.exp(random.nextGaussian()), 0);
        total += bytes;
      }
    }
    cluster.load();

    double seconds = seconds(() -> cluster.join(NODES - NODES * 4 / 5, 3, REPLICAS_MAX));
    String joined = peaks(cluster);
    long joinBytes = cluster.replicaBytesMoved;
    seconds += seconds(() -> cluster.settle(200, "the large cluster"));

    System.out.printf(
        Locale.ROOT,
        "%d nodes, %.2f PB, %d groups, %d partitions: settled in %d rounds and %.1f s%n"
            + "  the join moved %d TB of replicas and left %s%n"
            + "  the balancer moved %d TB of replicas and %d TB of partitions and left %s%n  %s%n",
        NODES,
        total / 1e15,
        cluster.groups().size(),
        cluster.partitionCount(),
        cluster.rounds,
        seconds,
        joinBytes / (1_000 * GB),
        joined,
        (cluster.replicaBytesMoved - joinBytes) / (1_000 * GB),
        cluster.partitionBytesMoved / (1_000 * GB),
        peaks(cluster),
        cluster.counts);
    assertTrue(cluster.peak(LOAD) <= 1.2 && cluster.peak(BYTES) <= 1.2, peaks(cluster));
    assertTrue(cluster.shares(LOAD)[0] * NODES >= 0.8, "the idlest node");
    assertTrue(cluster.shares(BYTES)[0] * NODES / 3 >= 0.8, "the emptiest node");
    assertTrue(cluster.largestGroupBytes() <= GroupAim.BYTES);
  }

  private static double seconds(Runnable work) {
    long began = System.nanoTime();
    work.run();
    return (System.nanoTime() - began) / 1e9;
  }

  private static String peaks(ModelCluster cluster) {
    return String.format(
        Locale.ROOT,
        "peaks of %.2f times the mean load and %.2f times the mean size",
        cluster.peak(LOAD),
        cluster.peak(BYTES));
  }
}
