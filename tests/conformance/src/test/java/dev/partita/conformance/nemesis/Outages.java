package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.SmallDisk;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Faults that stop all writes, and last until {@link Truthfulness} has judged the reports. */
final class Outages {
  /** Leaves the groups ahead for years. */
  static final String OF_CLOCKS = "outage of clocks";

  /** Below the reserve of 64 MiB. */
  private static final long FREE_BYTES = 40 << 20;

  private final ServerCluster cluster;
  private final Truthfulness truthfulness;
  private final Map<String, Fault> byName = new LinkedHashMap<>();

  Outages(
      ServerCluster cluster,
      Surroundings surroundings,
      @Nullable ClockFaults clocks,
      Truthfulness truthfulness,
      Consumer<ServerProcess> onFullDisk) {
    this.cluster = cluster;
    this.truthfulness = truthfulness;
    add("outage of two zones", (node, _) -> keepOnlyZoneOf(node));
    PacketFilter network = surroundings.network();
    if (network != null) {
      add(
          "outage of the network",
          (_, _) ->
              Faults.apply(
                  network,
                  nodes()
                      .flatMap(node -> network.from(node, PacketFilter.Treatment.LOST).stream())
                      .toList()));
    }
    if (!surroundings.disks().isEmpty()) {
      byName.put(
          "outage of disks",
          (_, _) -> {
            cluster.nodes().forEach(onFullDisk);
            return exhaust(surroundings.disks());
          });
    }
    if (clocks != null) {
      add(OF_CLOCKS, (_, random) -> clocks.stepAll(ClockFaults.years(random)));
    }
  }

  static boolean includes(String fault) {
    return fault.startsWith("outage ");
  }

  Map<String, Fault> byName() {
    return byName;
  }

  private void add(String name, Fault fault) {
    byName.put(
        name,
        (node, random) -> {
          Fault.Cure cure = fault.strike(node, random);
          truthfulness.awaitJudgement(() -> {});
          return cure;
        });
  }

  private Stream<Integer> nodes() {
    return IntStream.range(0, cluster.nodes().size()).boxed();
  }

  private Fault.Cure keepOnlyZoneOf(int survivor) {
    List<Integer> lost =
        nodes().filter(node -> (node - survivor) % Surroundings.ZONES != 0).toList();
    cluster.kill(lost);
    return Faults.once(() -> lost.forEach(cluster::relaunch));
  }

  /** Shrinks the disks, because filling all of them would take too much memory. */
  private Fault.Cure exhaust(List<SmallDisk> disks) {
    long size = disks.getFirst().directory().toFile().getTotalSpace();
    truthfulness.awaitJudgement(() -> disks.forEach(Outages::takeFreeSpace));
    return Faults.once(() -> disks.forEach(disk -> assertTrue(disk.resize(size))));
  }

  /** Must be repeated, because compactions free space. */
  private static void takeFreeSpace(SmallDisk disk) {
    long excess = disk.directory().toFile().getUsableSpace() - FREE_BYTES;
    if (excess > 0) {
      disk.resize(disk.directory().toFile().getTotalSpace() - excess);
    }
  }
}
