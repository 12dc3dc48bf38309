package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.growth.Operator;
import dev.partita.conformance.growth.Operator.Partition;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Holds a move of the workloads' data in a phase, and kills a leader that takes part in it. */
record MoveKills(ServerCluster cluster, Operator operator, Random random) {
  private static final List<String> PHASES =
      List.of("COPYING", "CATCHING_UP", "SEALING", "ACTIVATING", "SWITCHING", "CLEARING");

  /** Whose leader is killed. */
  enum Victim {
    SOURCE,
    TARGET,
    METADATA
  }

  record Kill(String phase, Victim victim) {
    /** After the seal a move must complete. */
    boolean isSealed() {
      return PHASES.indexOf(phase) > PHASES.indexOf("SEALING");
    }
  }

  static List<Kill> all() {
    return PHASES.stream()
        .flatMap(phase -> Stream.of(Victim.values()).map(victim -> new Kill(phase, victim)))
        .toList();
  }

  /** One kill in each phase. Each victim is killed once before the seal and once after it. */
  List<Kill> onePerPhase() {
    Victim[] victims = Victim.values();
    int first = random.nextInt(victims.length);
    return IntStream.range(0, PHASES.size())
        .mapToObj(phase -> new Kill(PHASES.get(phase), victims[(first + phase) % victims.length]))
        .toList();
  }

  static void awaitPhase(Operator operator, String phase) {
    Operator.await(
        () -> "a move is held in " + phase + ": " + operator.get("cluster/moves"),
        () -> operator.get("cluster/moves").at("/Moves/0/Phase").asText().equals(phase));
  }

  private <T> T choose(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  void run(Kill kill) {
    long start = System.nanoTime();
    Partition partition =
        choose(
            operator
                .call("ListTables", "{}")
                .required("TableNames")
                .valueStream()
                .map(JsonNode::asText)
                .filter(table -> table.matches("registers|bank.*|lists.*"))
                .flatMap(table -> operator.partitions(table).stream())
                .filter(each -> each.bytes() > 0)
                .toList());
    int target =
        choose(
            operator.groups().keySet().stream()
                .filter(group -> group != 0 && group != partition.group())
                .toList());
    operator.post("test-controls/hold-moves", "{'Phase':'" + kill.phase() + "'}");
    long successor =
        operator
            .post("cluster/move", Operator.move(partition, target))
            .get("NewPartition")
            .asLong();
    awaitPhase(operator, kill.phase());
    int node =
        operator.leader(
            switch (kill.victim()) {
              case SOURCE -> partition.group();
              case TARGET -> target;
              case METADATA -> 0;
            });
    cluster.kill(node);
    // The response names the dead node; all others have the control.
    operator.postOnce("test-controls/hold-moves", "{'Phase':'off'}");
    operator.awaitNoMoves();
    JsonNode endings = operator.get("cluster/moves");
    boolean hasMoved =
        operator.partitions(partition.table()).stream()
            .anyMatch(each -> each.id() == successor && each.group() == target);
    assertTrue(hasMoved || !kill.isSealed(), () -> kill + ": " + endings);
    long ended = System.nanoTime();
    cluster.relaunch(node);
    assertTrue(cluster.nodes().get(node).awaitReady());
    operator.awaitHealthy();
    System.out.printf(
        "%s, node%d, %s: %s after %.1f s, healthy after %.1f s%n",
        kill,
        node,
        partition,
        hasMoved ? "moved" : "abandoned",
        (ended - start) / 1e9,
        (System.nanoTime() - start) / 1e9);
  }
}
