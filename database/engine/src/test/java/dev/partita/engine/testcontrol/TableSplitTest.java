package dev.partita.engine.testcontrol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.MemoryNode;
import dev.partita.engine.metadata.TableDescriptor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class TableSplitTest {
  @Test
  void aBlockedSplitFails() {
    MemoryNode node = new MemoryNode(1);
    TableDescriptor table = node.create("things", 2, DerivedData.NONE);
    CompletableFuture<Integer> split =
        TableSplit.begin(node.catalog(), table, (_, _, _) -> {}, node.scheduler);
    node.scheduler.advance(Duration.ofMinutes(1));
    assertEquals(Future.State.FAILED, split.state());
    assertTrue(split.exceptionNow().getMessage().startsWith("split 0 partitions, but"));
  }
}
