package dev.partita.engine.operation.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.MemoryNode;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.table.schema.UpdateTableRequest;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ProvisionedThroughput;
import dev.partita.model.api.TableStatus;
import org.junit.jupiter.api.Test;

class RunningUpdatesTest {
  private final MemoryNode node = new MemoryNode(1);
  private final RunningUpdates updates = new RunningUpdates(node.router());
  private final TableDescriptor first = node.create("first", 1, DerivedData.NONE);
  private final TableDescriptor second = node.create("second", 1, DerivedData.NONE);

  private static UpdateTableRequest throughputOf(TableDescriptor table) {
    var units = new ProvisionedThroughput(1, 1);
    return new UpdateTableRequest(
        table.name(),
        null,
        null,
        units,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  private void start(TableDescriptor table) {
    updates.start(node.catalog().find(table.name()), throughputOf(table));
  }

  private String refusalOfFirst() {
    TableDescriptor updating = first.withStatus(TableStatus.UPDATING);
    String message =
        assertThrows(
                ApiException.class, () -> updates.checkUpdate(updating, throughputOf(first), false))
            .error()
            .message();
    return message.substring(message.indexOf(": ") + 2);
  }

  @Test
  void anUpdateIsNamedIfAnotherStartsBeforeItIsStored() {
    start(first);
    start(second);
    node.put(first.withStatus(TableStatus.UPDATING));
    start(second);
    assertEquals("Table IOPS are currently being updated. Table: first", refusalOfFirst());
  }

  @Test
  void aFinishedUpdateIsForgotten() {
    start(first);
    node.put(first.withStatus(TableStatus.UPDATING));
    node.put(first.withStatus(TableStatus.ACTIVE));
    start(second);
    assertEquals("Table: first is in the process of being updated.", refusalOfFirst());
  }
}
