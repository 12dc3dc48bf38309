package dev.partita.engine.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.MemoryNode;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.StreamViewType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StreamExpiryTest {
  private static final Duration RETENTION = Duration.ofMinutes(1);

  private final MemoryNode node = new MemoryNode(2);
  private final TableCatalog catalog = node.catalog();

  private void start(StreamForgetter forgetter) {
    UpkeepSettings settings =
        new UpkeepSettings(Duration.ofSeconds(1), RETENTION, Duration.ofHours(4));
    new ChangeLogUpkeep(
            catalog, node.groups(), node.serviceClock, node.scheduler, settings, forgetter)
        .start();
  }

  private void createWithExpiredStream(String name) {
    TableDescriptor table = node.create(name, 1, DerivedData.NONE);
    node.put(
        node.withStreams(table, List.of(node.disabled(node.stream(StreamViewType.KEYS_ONLY)))));
    node.scheduler.advance(Duration.ofHours(1));
  }

  @Test
  void aDeposedLeaderStopsBetweenTablesAndResumesWithTheNextLeadership() {
    createWithExpiredStream("first");
    createWithExpiredStream("second");
    List<String> forgotten = new ArrayList<>();
    start((table, _) -> {
      forgotten.add(table.name());
      if (forgotten.size() == 1) {
        node.metadataLog.follow("elsewhere");
      }
    });
    node.scheduler.advance(Duration.ofSeconds(10));
    assertEquals(List.of("first"), forgotten);
    node.metadataLog.lead();
    node.scheduler.advance(Duration.ZERO);
    assertEquals(List.of("first", "first", "second"), forgotten);
  }
}
