package dev.partita.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.backup.archive.Manifest;
import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.group.GroupCommand;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.metadata.MemoryNode;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.RetiredPartition;
import dev.partita.engine.metadata.TableDescriptor;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClockSkewTest {
  @Test
  void aBackupCompletesAfterItsTableHasLeftAGroupWhoseClockIsAhead(@TempDir Path store)
      throws Exception {
    try (MemoryBackups backups = new MemoryBackups(store)) {
      MemoryNode node = backups.node;
      PartitionPlacement left =
          new PartitionPlacement(node.newPartitions(1), new ReplicationGroupId(2), 0);
      RetiredPartition retired = new RetiredPartition(left, node.clock.wallMillis(), null, 0);
      TableDescriptor table = backups.table();
      node.put(table.withPartitionMap(table.partitionMap().withRetired(List.of(retired))));
      ReplicationGroup group = node.group(left);
      group.submit(new GroupCommand.InstallPartition(table.retiredDescriptor(retired), _ -> {}));
      long ahead = HybridLogicalClock.endOf(node.clock.wallMillis() + 600_000);
      group.submit(new GroupCommand.CloseTime(table.tableId(), ahead, _ -> {}));

      String id = backups.service.archiver().backUp(backups.table(), "kept").id();
      backups.drain();

      assertEquals(0, backups.service.gaps().sum());
      assertEquals(Manifest.State.SEALED, backups.service.archives().own(id).state());
    }
  }
}
