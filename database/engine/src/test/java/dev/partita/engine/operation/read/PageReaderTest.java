package dev.partita.engine.operation.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.engine.index.IndexDefinition;
import dev.partita.engine.index.ProjectedAttributes;
import dev.partita.engine.item.ItemKeys;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.LocalIndex;
import dev.partita.engine.metadata.MemoryNode;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.router.ReadFlow;
import dev.partita.engine.router.ReadSteps;
import dev.partita.engine.router.RequestRouter;
import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import dev.partita.model.AttributeValue.NumberValue;
import dev.partita.model.AttributeValue.StringValue;
import dev.partita.model.DecimalNumber;
import dev.partita.model.Item;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.model.KeyType;
import dev.partita.model.api.ProjectionType;
import dev.partita.model.expression.Projection;
import dev.partita.storage.Direction;
import dev.partita.storage.format.HashSpace;
import dev.partita.storage.format.ItemKeyFormat;
import dev.partita.storage.format.KeyRange;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PageReaderTest {
  private static final int PARTITIONS = 500;
  private static final int COLLECTIONS = 100;
  private static final int ITEMS_PER_COLLECTION = 3;

  private final MemoryNode node = new MemoryNode(2);
  private final TableDescriptor table = node.create("abc", PARTITIONS, DerivedData.NONE);
  private final Set<Integer> lookedAt = new HashSet<>();

  /** The partitions of the table; notes which of them are looked at. */
  private final PartitionMap map =
      new PartitionMap(
          table.tableId(),
          new AbstractList<>() {
            @Override
            public PartitionPlacement get(int index) {
              lookedAt.add(index);
              return table.partitions().get(index);
            }

            @Override
            public int size() {
              return table.partitions().size();
            }
          });

  PageReaderTest() {
    for (int collection = 0; collection < COLLECTIONS; collection++) {
      for (int sortKey = 0; sortKey < ITEMS_PER_COLLECTION; sortKey++) {
        node.putItem(table, item("key" + collection, sortKey));
      }
    }
  }

  private static Item item(String partitionKey, int sortKey) {
    return Item.of(
        Map.of(
            "p", new StringValue(partitionKey), "c", new NumberValue(DecimalNumber.of(sortKey))));
  }

  private KeyRange collection(String partitionKey) {
    byte[] prefix = ItemKeyFormat.collectionPrefix(ItemKeys.ofItem(table, item(partitionKey, 0)));
    return KeyRange.of(prefix, KeyRange.prefixEnd(prefix));
  }

  private List<Item> read(KeyRange range, Direction direction) {
    ReadSource source =
        new TableSource(
            new TableDescriptor(
                table.name(),
                table.uuid(),
                table.status(),
                table.schemaVersion(),
                table.created(),
                table.keySchema(),
                table.settings(),
                table.tags(),
                map,
                table.derived()));
    PageReader.Page page =
        page(
            new PageReader.Plan(
                source, range, direction, null, Projection.all(), false, false, true));
    assertNull(page.lastEvaluatedKey());
    return Objects.requireNonNull(page.items());
  }

  /** A binary search over 500 partitions looks at 9 of them. */
  @Test
  void anItemCollectionIsFoundWithoutGoingThroughAllPartitions() {
    for (Direction direction : Direction.values()) {
      for (int collection = 0; collection < COLLECTIONS; collection++) {
        lookedAt.clear();
        assertEquals(ITEMS_PER_COLLECTION, read(collection("key" + collection), direction).size());
        assertTrue(lookedAt.size() <= 12, "partitions looked at: " + lookedAt.size());
      }
    }
  }

  @Test
  void anyRangeIsReadWhollyAndOnce() {
    int tableId = table.tableId();
    int all = COLLECTIONS * ITEMS_PER_COLLECTION;
    KeyRange whole =
        KeyRange.of(ItemKeyFormat.hashBoundary(tableId, 0), ItemKeyFormat.tableEnd(tableId));
    List<Item> forward = read(whole, Direction.FORWARD);
    assertEquals(all, new HashSet<>(forward).size());
    assertEquals(forward.reversed(), read(whole, Direction.BACKWARD));
    for (int segments : List.of(2, 7, PARTITIONS, 3 * PARTITIONS)) {
      List<Item> items = new ArrayList<>();
      for (int segment = 0; segment < segments; segment++) {
        byte[] start = ItemKeyFormat.hashBoundary(tableId, HashSpace.firstHash(segment, segments));
        byte[] end =
            segment + 1 == segments
                ? ItemKeyFormat.tableEnd(tableId)
                : ItemKeyFormat.hashBoundary(tableId, HashSpace.firstHash(segment + 1, segments));
        items.addAll(read(KeyRange.of(start, end), Direction.FORWARD));
      }
      assertEquals(forward, items, segments + " segments");
    }
  }

  /** Rows are small: the items of a page of 1 MB of rows might fill the heap. */
  @Test
  void fetchedItemsEndThePage() {
    LocalIndex index =
        new LocalIndex(
            new IndexDefinition(
                "i",
                1,
                new KeySchema(
                    MemoryNode.KEY.partitionKey(),
                    new KeyAttribute("v", KeyType.RANGE, AttributeType.N)),
                new ProjectedAttributes(ProjectionType.KEYS_ONLY, List.of())));
    TableDescriptor indexed =
        node.create("indexed", 1, new DerivedData(List.of(index), List.of(), null));
    for (int number = 0; number < 15; number++) {
      Map<String, AttributeValue> attributes = new HashMap<>(item("a", number).attributes());
      attributes.put("v", new NumberValue(DecimalNumber.of(number)));
      attributes.put("large", new StringValue("x".repeat(390_000)));
      node.putItem(indexed, Item.of(attributes));
    }
    ReadSource source = new IndexSource(indexed, index);
    PageReader.Plan plan =
        new PageReader.Plan(
            source,
            source.segment(0, 1),
            Direction.FORWARD,
            null,
            Projection.all(),
            false,
            true,
            true);
    PageReader.Page page = page(plan);
    assertEquals(11, page.count(), "with this one they have more than 4 MiB");
    assertEquals(
        new NumberValue(DecimalNumber.of(10)),
        Objects.requireNonNull(page.lastEvaluatedKey()).get("v"));
  }

  private PageReader.Page page(PageReader.Plan plan) {
    RequestRouter router = node.router();
    return new PageReader(router)
        .read(
            plan,
            new PageLimit(null),
            new ReadSteps(router.readPool(), ReadFlow.query(plan.source().table())))
        .resultNow();
  }

  @Test
  void anEmptyRangeHasNoItems() {
    KeyRange first = collection("key1");
    KeyRange second = collection("key2");
    boolean ordered = first.start().compareTo(second.start()) < 0;
    KeyRange reversed =
        ordered
            ? new KeyRange(second.start(), first.start())
            : new KeyRange(first.start(), second.start());
    for (Direction direction : Direction.values()) {
      assertEquals(List.of(), read(reversed, direction));
      assertEquals(List.of(), read(new KeyRange(first.start(), first.start()), direction));
    }
  }
}
