package dev.partita.monitoring.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.monitoring.MemoryCluster;
import dev.partita.monitoring.wire.ServiceException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DefinitionsTest {
  @Test
  void damagedDocumentsAreNamedAndTheOthersVisited() {
    try (MemoryCluster cluster = new MemoryCluster()) {
      MemoryCluster.Node node = cluster.newNode();
      List<String> expected = new ArrayList<>();
      for (String kind :
          List.of(
              "alarm",
              "alarm-tags",
              "scaling-action",
              "scaling-policy",
              "scaling-tags",
              "scaling-target")) {
        cluster.store(kind, "cut", "{\"Alarm");
        expected.add(kind + " cut");
      }
      cluster.store("alarm", "empty", "{}");
      cluster.store("scaling-target", "empty", "{}");
      expected.addAll(List.of("alarm empty", "scaling-target empty"));
      cluster.store("alarm", "intact", "{\"AlarmName\":\"intact\"}");
      cluster.store("alarm-tags", "intact", "{}");

      List<String> visited = new ArrayList<>();
      List<String> damaged = new ArrayList<>();
      new Definitions(node.documents, node.alarms::execute, node.scaling)
          .forEach(each -> visited.add(each.name()), damaged::add);
      assertEquals(expected.stream().sorted().toList(), damaged.stream().sorted().toList());
      assertEquals(List.of("alarm intact"), visited);
    }
  }

  @Test
  void anUnavailableGroupIsAServerFaultThatCallersRetry() {
    try (MemoryCluster cluster = new MemoryCluster()) {
      MemoryCluster.Node node = cluster.newNode();
      Definitions definitions = new Definitions(node.documents, node.alarms::execute, node.scaling);
      cluster.unavailable.add("read alarm");
      assertTrue(
          assertThrows(ServiceException.class, () -> definitions.forEach(_ -> {}, _ -> {}))
              .isServerFault());
    }
  }
}
