package dev.partita.engine.metadata;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.partita.base.Clock;
import dev.partita.base.RandomSource;
import dev.partita.engine.group.MemoryLog;
import dev.partita.engine.group.MemoryStore;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.model.api.StreamViewType;
import dev.partita.model.api.TableStatus;
import dev.partita.replication.AppendOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The catalog of a node that does not lead the metadata group. */
class FollowingCatalogTest {
  private static final ReplicationGroupId GROUP = new ReplicationGroupId(1);

  private final MemoryLog log = new MemoryLog(new MemoryStore());
  private final TableCatalog leader = open(log);
  private final MemoryLog followingLog = log.follower();
  private final TableCatalog follower = open(followingLog);

  private static TableCatalog open(MemoryLog log) {
    return new TableCatalog(log.store(), log, Clock.SYSTEM, RandomSource.SYSTEM);
  }

  private static TableDescriptor table(String name, int tableId, int partitions) {
    List<PartitionPlacement> placements = new ArrayList<>();
    for (int index = 0; index < partitions; index++) {
      placements.add(new PartitionPlacement(new PartitionId(100L * tableId + index), GROUP, index));
    }
    return new TableDescriptor(
        name,
        "uuid",
        TableStatus.ACTIVE,
        1,
        1,
        MemoryNode.KEY,
        TableSettings.onDemand(List.of()),
        Map.of(),
        new PartitionMap(tableId, placements),
        DerivedData.NONE);
  }

  private static void put(TableCatalog catalog, TableDescriptor table) {
    new CatalogWriter(catalog).put(table, FollowingCatalogTest::checkApplied);
  }

  private static void remove(TableCatalog catalog, TableDescriptor table) {
    new CatalogWriter(catalog).remove(table, FollowingCatalogTest::checkApplied);
  }

  private static void checkApplied(AppendOutcome outcome) {
    assertInstanceOf(AppendOutcome.Applied.class, outcome);
  }

  private void checkFollows() {
    assertEquals(leader.tables(), follower.tables());
    for (TableDescriptor table : leader.tables().values()) {
      assertEquals(table, follower.find(table.tableId()));
    }
  }

  @Test
  void whatALeaderElsewhereChangesIsKnownAtOnce() {
    put(leader, table("abc", 1, 3));
    assertNotNull(follower.find("abc"));
    checkFollows();
    put(leader, table("abc", 1, 3).withStatus(TableStatus.DELETING));
    checkFollows();
    remove(leader, table("abc", 1, 3));
    assertNull(follower.find("abc"));
    assertNull(follower.find(1));
  }

  @Test
  void aTableOfTheSameNameTakesThePlaceOfADeletedOne() {
    put(leader, table("abc", 1, 1));
    log.hold();
    put(leader, table("other", 2, 1));
    // These two share an entry.
    remove(leader, table("abc", 1, 1));
    put(leader, table("abc", 3, 2));
    log.flow();
    log.release(null);
    checkFollows();
    assertNull(follower.find(1));
    assertNotNull(follower.find(3));
  }

  @Test
  void aDeletedTableIsKnownBesideItsSuccessorUntilItIsRemoved() {
    StreamDescriptor stream = new StreamDescriptor(1, "label", StreamViewType.KEYS_ONLY, 1, 0);
    TableDescriptor table =
        table("abc", 1, 3).withDerived(DerivedData.NONE.withStreams(List.of(stream)));
    put(leader, table);
    TableDescriptor stored = DeletedTable.of(table, 2).stored();
    put(leader, stored);
    assertNull(follower.find("abc"));
    put(leader, table("abc", 2, 1));
    assertEquals(1, follower.deletedTables().named("abc").size());
    assertEquals(leader.deletedTables().named("abc"), follower.deletedTables().named("abc"));
    remove(leader, stored);
    assertNull(follower.deletedTables().find(1));
    assertNotNull(follower.find("abc"));
    checkFollows();
  }

  @Test
  void settingsAndSecretAreKnown() throws MetadataUnavailableException {
    leader.fixGroupCount(4);
    byte[] secret = leader.secret(RandomSource.SYSTEM);
    assertEquals(4, follower.groupCount());
    assertArrayEquals(secret, follower.secret(RandomSource.SYSTEM));
  }

  @Test
  void itNeverTakesAnIdThatAnotherHasUsedWhenItLeads() {
    leader.ids().useUp(10, 20, 30);
    put(leader, table("abc", 11, 1));
    assertEquals(11, follower.ids().takeTable());
    followingLog.lead();
    assertEquals(12, follower.ids().takeTable());
    assertEquals(21, follower.ids().takePartitions(1));
    assertEquals(31, follower.ids().takeStream());
    put(follower, table("def", 12, 1));
    assertNotNull(follower.find("abc"));
  }

  @Test
  void aReplacedStoreIsLoadedAnewAndFollowed() {
    put(leader, table("gone", 1, 1));
    log.cutOff();
    remove(leader, table("gone", 1, 1));
    put(leader, table("missed", 2, 1));
    assertNotNull(follower.find("gone"), "it hears of nothing");
    followingLog.copy(log);
    checkFollows();
    followingLog.lead();
    checkFollows();
  }

  /** Changes that come together share an entry, as under load. */
  @Test
  void itKnowsTheSameAfterRandomChanges() {
    long seed = Long.getLong("partita.seed", 1);
    Random random = new Random(seed);
    int nextId = 1;
    for (int round = 0; round < 300; round++) {
      log.hold();
      put(leader, table("round", 1_000_000, 1 + random.nextInt(3)));
      int first = random.nextInt(5);
      for (int change = random.nextInt(4); change > 0; change--) {
        // One change of each table, as the control plane makes them.
        String name = "table" + (first + change) % 5;
        TableDescriptor known = leader.find(name);
        if (known == null) {
          put(leader, table(name, nextId++, random.nextInt(4)));
        } else if (random.nextBoolean()) {
          remove(leader, known);
        } else {
          put(leader, table(name, known.tableId(), random.nextInt(4)));
        }
      }
      log.flow();
      log.release(null);
      assertEquals(leader.tables(), follower.tables(), "seed " + seed);
    }
    assertEquals(open(log.follower()).tables(), follower.tables(), "seed " + seed);
  }
}
