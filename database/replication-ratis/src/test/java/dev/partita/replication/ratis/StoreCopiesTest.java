package dev.partita.replication.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.replication.ratis.StoreCopy.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreCopiesTest {
  @TempDir Path directory;

  @Test
  void theLogIsHeldForAnotherReplicasCopyOnlyWhileTheDiskHasRoom() throws IOException {
    Member self = Ports.members(1).getFirst();
    try (TestNode node = new TestNode(self, directory);
        TestReplica replica = new TestReplica(node, 1, List.of(self))) {
      StoreCopies copies = (StoreCopies) SegmentCache.read(replica.log, "copies");
      copies.answer(new Request.Hold(5, 100).encode());
      assertEquals(99, copies.purgeable());

      node.setFreeBytes(200 << 20);
      assertEquals(Long.MAX_VALUE, copies.purgeable());
    }
  }
}
