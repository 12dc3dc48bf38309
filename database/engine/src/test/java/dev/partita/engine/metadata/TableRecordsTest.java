package dev.partita.engine.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Bytes;
import dev.partita.base.Clock;
import dev.partita.base.RandomSource;
import dev.partita.engine.group.MemoryLog;
import dev.partita.engine.group.MemoryStore;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.index.IndexDefinition;
import dev.partita.engine.index.ProjectedAttributes;
import dev.partita.model.api.IndexStatus;
import dev.partita.model.api.ProjectionType;
import dev.partita.model.api.TableStatus;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.format.HashSpace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a change of a table writes, and that all of it comes back. */
class TableRecordsTest {
  private static final int PARTITIONS = 10_000;

  private final MemoryStore store = new MemoryStore();
  private final MemoryLog log = new MemoryLog(store);
  private final TableCatalog catalog = open();

  private TableCatalog open() {
    return new TableCatalog(store, log, Clock.SYSTEM, RandomSource.SYSTEM);
  }

  /** Stores a table and gives it as it is known and found again then. */
  private TableDescriptor put(TableDescriptor table) throws MetadataUnavailableException {
    catalog.putAndWait(table);
    TableDescriptor known = catalog.find(table.name());
    MemoryLog others = new MemoryLog(store);
    assertEquals(
        known,
        new TableCatalog(store, others, Clock.SYSTEM, RandomSource.SYSTEM).find(table.name()));
    assertTrue(known != null);
    return known;
  }

  private static PartitionMap map(int tableId, int count) {
    List<PartitionPlacement> placements =
        IntStream.range(0, count)
            .mapToObj(place ->
                new PartitionPlacement(
                    new PartitionId(100_000L * tableId + place),
                    new ReplicationGroupId(1 + place % 8),
                    HashSpace.firstHash(place, count)))
            .toList();
    return new PartitionMap(tableId, placements);
  }

  private static GlobalIndex index(int number) {
    return new GlobalIndex(
        new IndexDefinition(
            "i" + number,
            number,
            MemoryNode.KEY,
            new ProjectedAttributes(ProjectionType.ALL, List.of())),
        IndexStatus.ACTIVE,
        false,
        0,
        0,
        ThroughputChanges.NONE,
        null,
        null,
        map(number, PARTITIONS));
  }

  private static TableDescriptor table() {
    return new TableDescriptor(
        "abc",
        "uuid",
        TableStatus.ACTIVE,
        1,
        1,
        MemoryNode.KEY,
        TableSettings.onDemand(List.of()),
        Map.of("a tag", "x".repeat(200)),
        map(1, PARTITIONS),
        new DerivedData(List.of(index(2)), List.of(), null));
  }

  /** Two children take the place of one partition. */
  private static PartitionMap split(PartitionMap map, int place, long firstChild) {
    List<PartitionPlacement> placements = new ArrayList<>(map.partitions());
    PartitionPlacement parent = placements.get(place);
    long middle =
        parent.firstHash() + (placements.get(place + 1).firstHash() - parent.firstHash()) / 2;
    placements.set(
        place,
        new PartitionPlacement(new PartitionId(firstChild), parent.group(), parent.firstHash()));
    placements.add(
        place + 1, new PartitionPlacement(new PartitionId(firstChild + 1), parent.group(), middle));
    return new PartitionMap(map.tableId(), List.copyOf(placements));
  }

  @Test
  void aSplitOfOneAmongTenThousandPartitionsWritesAFewHundredBytes() throws Exception {
    TableDescriptor table = put(table());
    TableDescriptor split = put(table.withPartitionMap(split(table.partitionMap(), 5_000, 7)));
    assertEquals(PARTITIONS + 1, split.partitions().size());
    assertTrue(log.lastEntryBytes() < 300, log.lastEntryBytes() + " bytes");
    GlobalIndex index = (GlobalIndex) split.indexes().getFirst();
    TableDescriptor both =
        put(
            split.withDerived(
                split
                    .derived()
                    .withIndex(index.withPartitionMap(split(index.partitionMap(), 0, 9)))));
    assertEquals(
        PARTITIONS + 1,
        both.derived().propagatedIndexes().getFirst().partitionMap().partitions().size());
    assertTrue(log.lastEntryBytes() < 300, log.lastEntryBytes() + " bytes");
  }

  @Test
  void positionsOfABackfillAreWrittenOneByOne() throws Exception {
    TableDescriptor table = put(table());
    List<BackfillPosition> positions = new ArrayList<>();
    for (PartitionPlacement placement : table.partitions()) {
      positions.add(new BackfillPosition(2, placement.partition(), null, 0, false));
    }
    table = put(table.withDerived(table.derived().withBackfills(positions)));
    PartitionId first = table.partitions().getFirst().partition();
    positions.set(0, new BackfillPosition(2, first, Bytes.wrap(new byte[] {1, 2}), 77, true));
    table = put(table.withDerived(table.derived().withBackfills(positions)));
    assertTrue(log.lastEntryBytes() < 200, log.lastEntryBytes() + " bytes");
    put(table.withDerived(table.derived().withBackfills(List.of())));
  }

  @Test
  void theVersionGrowsWithEachChangeAlsoWhenATableIsMadeAgain() throws Exception {
    TableDescriptor first = put(table());
    TableDescriptor second = put(first.withStatus(TableStatus.UPDATING));
    assertTrue(second.version() > first.version());
    new CatalogWriter(catalog).remove(second, _ -> {});
    assertTrue(put(table()).version() > second.version());
  }

  @Test
  void nothingIsLeftOfADeletedTable() throws Exception {
    TableDescriptor table = put(table());
    new CatalogWriter(catalog).remove(table, _ -> {});
    assertEquals(1, store.size(ColumnFamily.META), "the node's settings");
  }
}
