package dev.partita.engine.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import dev.partita.base.RandomSource;
import dev.partita.engine.group.MemoryLog;
import dev.partita.engine.group.MemoryStore;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.model.api.TableStatus;
import dev.partita.replication.AppendOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The catalog while leaders of its group come and go. */
class TableCatalogTest {
  private static final AppendOutcome NOT_LEADER =
      new AppendOutcome.NotAppended(AppendOutcome.Reason.NOT_LEADER);

  private final MemoryStore store = new MemoryStore();
  private final MemoryLog log = new MemoryLog(store);
  private final TableCatalog catalog = open();
  private final List<AppendOutcome> outcomes = new ArrayList<>();

  private TableCatalog open() {
    return new TableCatalog(store, log, Clock.SYSTEM, RandomSource.SYSTEM);
  }

  private static TableDescriptor table(String name, int tableId) {
    return new TableDescriptor(
        name,
        "uuid",
        TableStatus.ACTIVE,
        1,
        1,
        MemoryNode.KEY,
        TableSettings.onDemand(List.of()),
        Map.of(),
        new PartitionMap(
            tableId,
            List.of(
                new PartitionPlacement(new PartitionId(tableId), new ReplicationGroupId(1), 0))),
        DerivedData.NONE);
  }

  private void put(String name, int tableId) {
    new CatalogWriter(catalog).put(table(name, tableId), outcomes::add);
  }

  @Test
  void aChangeWithAnUnknownOutcomeThatWasAppliedIsThereUnderTheNextLeader() {
    log.hold();
    put("abc", 1);
    log.lose(true);
    assertEquals(List.of(new AppendOutcome.Unknown()), outcomes);
    assertNull(catalog.find("abc"), "nobody knows of it yet");
    log.lead();
    assertNotNull(catalog.find("abc"));
    assertNotNull(catalog.find(1));
  }

  @Test
  void aChangeWithAnUnknownOutcomeThatWasNotAppliedIsGone() {
    put("abc", 1);
    log.hold();
    new CatalogWriter(catalog).remove(table("abc", 1), outcomes::add);
    log.lose(false);
    log.lead();
    assertNotNull(catalog.find("abc"));
    log.flow();
    new CatalogWriter(catalog).remove(table("abc", 1), outcomes::add);
    assertNull(catalog.find("abc"));
    assertInstanceOf(AppendOutcome.Applied.class, outcomes.getLast());
  }

  @Test
  void whatWaitsWhenTheLeadershipEndsIsAnsweredAtOnceThatNothingChanged() {
    log.hold();
    put("first", 1);
    put("second", 2);
    put("third", 3);
    log.follow("elsewhere");
    assertEquals(List.of(NOT_LEADER, NOT_LEADER), outcomes);
    log.release(null);
    assertInstanceOf(AppendOutcome.Applied.class, outcomes.getLast());
    assertEquals(Set.of("first"), catalog.tables().keySet());
  }

  @Test
  void withoutALeadershipNothingIsTakenAndReadsGoOn() {
    put("abc", 1);
    log.follow("elsewhere");
    put("def", 2);
    assertEquals(NOT_LEADER, outcomes.getLast());
    assertEquals(Set.of("abc"), catalog.tables().keySet());
  }

  @Test
  void aLeadershipThatEndedOnAFullDiskSaysSoAndIsResumed() {
    log.hold();
    put("abc", 1);
    log.lose(false);
    log.flow();
    log.setShortOfSpace(true);
    put("abc", 1);
    assertEquals(new AppendOutcome.NotAppended(AppendOutcome.Reason.DISK_FULL), outcomes.getLast());
    catalog.resume();
    assertTrue(new CatalogWriter(catalog).isOver());
    log.settle();
    catalog.resume();
    put("abc", 1);
    assertNotNull(catalog.find("abc"));
  }

  /** Another replica leads in between and changes the same table. */
  @Test
  void whatWasMadeOfAnOldStateIsNotStoredUnderTheNextLeader() {
    put("abc", 1);
    CatalogWriter early = new CatalogWriter(catalog);
    log.follow("elsewhere");
    TableCatalog elsewhere = open();
    log.lead();
    new CatalogWriter(elsewhere).remove(table("abc", 1), outcomes::add);
    new CatalogWriter(elsewhere).put(table("abc", 7), outcomes::add);
    early.put(table("abc", 1).withStatus(TableStatus.UPDATING), outcomes::add);
    assertEquals(NOT_LEADER, outcomes.getLast());
    TableDescriptor stored = open().find("abc");
    assertNotNull(stored);
    assertEquals(7, stored.tableId());
  }

  @Test
  void idsAreNeverTakenTwiceWhoeverLeads() {
    catalog.ids().useUp(10, 20, 30);
    log.lead();
    assertEquals(11, catalog.ids().takeTable());
    put("abc", 11);
    TableCatalog next = open();
    assertEquals(12, next.ids().takeTable());
    assertEquals(21, next.ids().takePartitions(3));
    assertEquals(31, next.ids().takeStream());
  }
}
