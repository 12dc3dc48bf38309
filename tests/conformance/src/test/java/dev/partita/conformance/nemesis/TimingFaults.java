package dev.partita.conformance.nemesis;

import dev.partita.conformance.ServerCluster;
import dev.partita.testing.schedule.PauseArea;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The faults that only delay or reorder work, and the evidence that they have taken effect. */
final class TimingFaults {
  /** These get rounds of their own, in turn. */
  static final List<String> DELAYS = List.of(SlowStores.NAME, SlowLinks.NAME, ThreadPauses.NAME);

  /** Something that a run with {@code fault} must observe. */
  record Evidence(String fault, String name, BooleanSupplier isObserved) {}

  private final ServerCluster cluster;
  private final Control control;
  private final String metricsToken;
  private final Handovers handovers;
  private final Map<String, Fault> byName = new LinkedHashMap<>();
  private final List<Evidence> missing = new ArrayList<>();

  TimingFaults(ServerCluster cluster, @Nullable PacketFilter network, Path directory) {
    this.cluster = cluster;
    this.control = new Control(cluster);
    this.metricsToken = control.createMetricsToken();
    this.handovers = new Handovers(cluster);
    if (network != null) {
      SlowLinks links = new SlowLinks(cluster, network);
      byName.put(SlowLinks.NAME, links);
      missing.add(new Evidence(SlowLinks.NAME, "a delayed message", links::hasPeaked));
    }
    byName.put(SlowStores.NAME, new SlowStores(directory));
    expectLine(SlowStores.NAME, StallAgent.READ);
    expectLine(SlowStores.NAME, StallAgent.WRITE);
    byName.put(ThreadPauses.NAME, new ThreadPauses(directory));
    for (PauseArea area : PauseArea.values()) {
      expectLine(ThreadPauses.NAME, area.reportPrefix());
    }
    byName.put(Handovers.NAME, handovers);
    missing.add(new Evidence(Handovers.NAME, "a handover", () -> handovers.completed() > 0));
    // Only every second node overlaps entries, and handovers make it lead.
    expectCount(Handovers.NAME, "partita_overlapping_entries_total");
    expectCount(Handovers.NAME, "partita_page_cache_hits_total");
  }

  /**
   * How long a round lasts. A slow store also slows the handovers, and a delay needs time to rise.
   */
  static int roundMillis(String fault) {
    return switch (fault) {
      case SlowStores.NAME -> 20_000;
      case SlowLinks.NAME -> 16_000;
      default -> 10_000;
    };
  }

  private void expectLine(String fault, String prefix) {
    missing.add(
        new Evidence(
            fault,
            prefix,
            () ->
                cluster.nodes().stream()
                    .flatMap(node -> node.output().stream())
                    .anyMatch(line -> line.startsWith(prefix))));
  }

  private void expectCount(String fault, String metric) {
    Predicate<String> isPositive =
        Pattern.compile("(?m)^" + metric + "(\\{.*})? [1-9]").asPredicate();
    missing.add(
        new Evidence(
            fault,
            metric,
            () ->
                IntStream.range(0, cluster.nodes().size())
                    .mapToObj(node -> control.scrape(node, metricsToken))
                    .anyMatch(isPositive)));
  }

  Map<String, Fault> byName() {
    return byName;
  }

  /** The first evidence of the given faults that has not been observed yet. */
  Optional<Evidence> firstMissing(Set<String> faults) {
    missing.removeIf(evidence -> evidence.isObserved().getAsBoolean());
    return missing.stream().filter(evidence -> faults.contains(evidence.fault())).findFirst();
  }

  int handovers() {
    return handovers.completed();
  }
}
