package dev.partita.global.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.engine.TestParts;
import dev.partita.engine.group.Group;
import dev.partita.engine.group.Groups;
import dev.partita.engine.group.MemoryLog;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.group.TestWrites;
import dev.partita.engine.metadata.Subscription;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.global.MemoryReplica;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A change reports its own table, wherever the leader of its group is. */
class TableWatchesTest {
  private final Set<Integer> reported = new HashSet<>();
  @AutoClose private MemoryReplica replica;
  private TableWatches watches;
  private ReplicationGroup here;
  private int reads;
  private long now;

  private void create(int tables) throws Exception {
    replica = MemoryReplica.withTables(tables);
    List<Subscription> one = List.of(new Subscription("peer", "test", false, Map.of()));
    replica
        .tables()
        .forEach(each -> replica.node.change(each, each.derived().withSubscriptions(one)));
  }

  /** Watches all tables until the first reports are over. */
  private void watch() {
    Groups groups =
        new Groups(List.of()) {
          @Override
          public ReplicationGroup here(ReplicationGroupId id) {
            return here;
          }

          @Override
          public Group find(ReplicationGroupId id) {
            reads++;
            return replica.node.groups().find(id);
          }
        };
    watches = new TableWatches(groups, reported::add);
    replica.tables().forEach(watches::watch);
    poll(10);
    assertEquals(replica.tables().size(), reported.size());
    reported.clear();
    reads = 0;
  }

  private void poll(int times) {
    for (int count = 0; count < times; count++) {
      watches.poll(now);
      now += TableWatches.POLL_MILLIS;
    }
  }

  /** Deletes an item twice, so that the last change touches no item. */
  private Set<Integer> changeLastTable() throws Exception {
    TableDescriptor table = replica.tables().getLast();
    replica.write(table, TestWrites.DELETE);
    reported.clear();
    replica.write(table, TestWrites.DELETE);
    return Set.of(table.tableId());
  }

  @Test
  void aLeaderReportsAtOnceAndIsNotPolled() throws Exception {
    create(20);
    here = replica.node.groups().all().getFirst();
    watch();

    assertEquals(changeLastTable(), reported);

    assertFalse(watches.poll(now));
    assertEquals(0, reads);
    assertEquals(1, here.watchers().size());
    watches.close();
    assertEquals(Set.of(), here.watchers());
  }

  @Test
  void aFollowerReportsWhatItAppliesAndItsLeaderWhatItHasNotHeardOf() throws Exception {
    create(20);
    MemoryLog leader = replica.node.logs.getFirst();
    here = TestParts.group(1, leader.follower(), replica.node.clock);
    watch();
    assertEquals(changeLastTable(), reported);

    leader.cutOff();
    Set<Integer> changed = changeLastTable();
    assertEquals(Set.of(), reported);
    poll(10);

    assertEquals(changed, reported);
    assertEquals(1, reads);
  }

  @Test
  void withoutAReplicaPartitionsTakeTurnsInOneReadPerPoll() throws Exception {
    create(150);
    watch();

    Set<Integer> changed = changeLastTable();
    poll(2);

    assertEquals(changed, reported);
    assertEquals(2, reads);
    assertTrue(watches.poll(now));
  }

  @Test
  void aNewLeaderReportsWhatItMayHaveMissed() throws Exception {
    create(2);
    watch();
    Set<Integer> changed = changeLastTable();

    here = replica.node.groups().all().getFirst();
    poll(1);

    assertTrue(reported.containsAll(changed));
  }
}
