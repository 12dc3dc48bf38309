package dev.partita.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.partita.base.Bytes;
import dev.partita.engine.TestParts;
import dev.partita.engine.controlplane.ControlPlane;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.MemoryNode;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionSplit;
import dev.partita.engine.metadata.Subscription;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.storage.format.HashSpace;
import dev.partita.storage.format.ItemKeyFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartitionEvaluatorTest {
  private final MemoryNode node = new MemoryNode(1);
  private final TableDescriptor table = node.create("abc", 1, DerivedData.NONE);
  private final PartitionDescriptor parent = table.partitionDescriptor(0);
  private final ReplicationGroup group = node.group(table.partitions().getFirst());

  /** Splits the partition in its group only; the catalog is not updated. */
  private TableDescriptor split() {
    Bytes cut = Bytes.wrap(ItemKeyFormat.hashBoundary(table.tableId(), HashSpace.firstHash(1, 2)));
    PartitionMap map =
        table
            .partitionMap()
            .withSplit(new PartitionSplit(parent.id(), cut, new PartitionId(100)))
            .divided(0);
    TableDescriptor divided = table.withPartitionMap(map);
    group.submit(
        new GroupCommand.SplitPartition(
            divided.retiredDescriptor(map.retired().getFirst()),
            divided.partitionDescriptor(0),
            divided.partitionDescriptor(1),
            false,
            _ -> {}));
    assertEquals(3, group.partitions().size());
    return divided;
  }

  @Test
  void aDelayedSplitKeepsASubscriptionThatItsSenderDidNotKnow() {
    Subscription newer = new Subscription("newer", "test", false, Map.of());
    node.change(table, DerivedData.NONE.withSubscriptions(List.of(newer)));

    split();

    for (PartitionDescriptor partition : group.partitions()) {
      assertEquals(List.of("newer"), partition.schema().changes().subscriptions());
      assertNotNull(group.changeLog(partition.id()).cursor("newer"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDelayedInstallDoesNotReviveARetiredPartition(boolean isRemoved) {
    split();
    if (isRemoved) {
      group.submit(new GroupCommand.RemovePartition(parent.id(), table.tableId(), _ -> {}));
    }
    Set<PartitionDescriptor> before = Set.copyOf(group.partitions());
    List<Outcome> outcomes = new ArrayList<>();
    group.submit(new GroupCommand.InstallPartition(parent, outcomes::add));
    assertEquals(List.of(new Outcome.WrongPartition()), outcomes);
    assertEquals(before, Set.copyOf(group.partitions()));
  }

  @Test
  void aFollowerReclaimsTheSpaceOfARemovedPartition() {
    MemoryLog log = node.logs.getFirst().follower();
    ReplicationGroup follower = TestParts.group(group.id().value(), log, node.clock);
    TableDescriptor divided = split();
    group.submit(new GroupCommand.RemovePartition(parent.id(), table.tableId(), _ -> {}));
    assertEquals(List.of(), log.store().reclaimedItems, "the children own the items");
    node.drop(divided);
    assertEquals(List.of(), follower.partitions());
    assertEquals(List.of(divided.range(0), divided.range(1)), log.store().reclaimedItems);
    assertEquals(log.store().reclaimedItems, node.stores.getFirst().reclaimedItems);
  }

  /**
   * With asynchronous durability, the catalog and the groups lose their last entries separately.
   */
  @Test
  void aSplitThatTheCatalogLostIsRecoveredFromTheGroup() {
    TableDescriptor divided = split();
    try (ControlPlane controlPlane =
        TestParts.controlPlane(node.catalog(), node.groups(), node.scheduler)) {
      controlPlane.start(true);
      node.scheduler.advance(Duration.ofSeconds(5));
      assertEquals(divided.partitions(), node.catalog().find("abc").partitions());
    }
  }
}
