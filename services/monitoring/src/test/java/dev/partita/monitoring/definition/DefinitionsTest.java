package dev.partita.monitoring.definition;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.monitoring.MemoryCluster;
import dev.partita.monitoring.wire.ServiceException;
import org.junit.jupiter.api.Test;

class DefinitionsTest {
  @Test
  void anUnavailableGroupIsAServerFaultThatCallersRetry() {
    try (MemoryCluster cluster = new MemoryCluster()) {
      MemoryCluster.Node node = cluster.newNode();
      Definitions definitions = new Definitions(node.documents, node.alarms::execute, node.scaling);
      cluster.unavailable.add("read alarm");
      assertTrue(
          assertThrows(ServiceException.class, () -> definitions.forEach(_ -> {})).isServerFault());
    }
  }
}
