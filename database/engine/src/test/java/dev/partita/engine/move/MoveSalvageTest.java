package dev.partita.engine.move;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.Bytes;
import dev.partita.engine.group.MemoryStore;
import dev.partita.engine.metadata.MetadataUnavailableException;
import dev.partita.engine.salvage.Salvage;
import dev.partita.model.Item;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.LostRange;
import dev.partita.storage.SalvagedStore;
import dev.partita.storage.WriteSetVisitor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MoveSalvageTest {
  private record Intact(MemoryStore store) implements SalvagedStore {
    @Override
    public void readFiles(
        ColumnFamily family, BiConsumer<byte[], byte[]> visitor, Consumer<LostRange> lost) {
      try (Cursor cursor = store.cursor(family, new byte[0], new byte[0], Direction.FORWARD)) {
        for (; cursor.isValid(); cursor.next()) {
          visitor.accept(cursor.key(), cursor.value());
        }
      }
    }

    @Override
    public long readLog(WriteSetVisitor visitor) {
      return 0;
    }

    @Override
    public boolean isManifestLost() {
      return false;
    }

    @Override
    public List<String> unknownFiles() {
      return List.of();
    }
  }

  /** Over three moves, the outdated copy lies in a lower and in a higher group than the current. */
  @ParameterizedTest
  @EnumSource(names = {"SEALING", "ACTIVATING", "SWITCHING", "CLEARING"})
  void takesEachItemFromTheGroupThatHasItsLatestState(MovePhase phase) throws Exception {
    MovingNode node = new MovingNode();
    node.create(null);
    node.fill(100);
    for (int move = 0; move < 3; move++) {
      node.startUntil(phase);
      IntStream.range(0, 60).forEach(_ -> node.writeAny());

      assertEquals(node.model, salvage(node));
      node.finish();
    }
  }

  private static Map<Bytes, Item> salvage(MovingNode node) throws MetadataUnavailableException {
    Map<Integer, SalvagedStore> stores = new HashMap<>(Map.of(0, new Intact(node.metadataStore)));
    for (int group = 1; group <= node.stores.size(); group++) {
      stores.put(group, new Intact(node.stores.get(group - 1)));
    }
    MovingNode restored = new MovingNode();
    new Salvage(stores, 1, _ -> {}).restore(restored.catalog, restored.groups, 1);
    assertEquals(List.of(), restored.table().partitionMap().moves());
    return restored.items(restored.table().partitionMap());
  }
}
