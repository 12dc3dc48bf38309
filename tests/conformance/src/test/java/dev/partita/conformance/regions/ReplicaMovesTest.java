package dev.partita.conformance.regions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.conformance.PartitionMover;
import dev.partita.conformance.Seeds;
import dev.partita.storage.Durability;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A global table whose partitions move in all its regions. */
@Tag("slow")
class ReplicaMovesTest {
  private static final String US = "us-east-1";
  private static final String EU = "eu-west-1";
  private static final String TABLE = "moving";
  private static final int GROUPS = 2;

  private final Random random = new Random(Seeds.next("ReplicaMovesTest"));
  private final Map<String, String> expected = new TreeMap<>();

  private static PartitionMover mover(TestRegions regions, String region) {
    return new PartitionMover(
        GROUPS,
        path -> regions.get(region, path),
        (path, body) -> regions.post(region, path, body));
  }

  private void write(ReplicatedTable table, String... members) {
    for (int step = 0; step < 30; step++) {
      String region = members[random.nextInt(members.length)];
      String key = "k" + random.nextInt(40);
      ReplicatedTable.awaitNextMillisecond();
      if (random.nextInt(3) == 0) {
        table.delete(region, key);
        expected.remove(key);
      } else {
        String value = "v" + random.nextLong();
        table.put(region, key, value);
        expected.put(key, value);
      }
    }
  }

  @Test
  void aJoinAndABacklogPassThroughMovesWithoutAResync(@TempDir Path directory) {
    try (TestRegions regions =
        TestRegions.start(
            settings ->
                settings
                    .dataDirectory(directory)
                    .durability(Durability.SYNC)
                    .replicationGroups(GROUPS),
            US,
            EU)) {
      ReplicatedTable table = ReplicatedTable.regional(regions, TABLE, US, "by-value");
      write(table, US);
      mover(regions, US).start(TABLE);
      table.addReplica(US, EU);
      mover(regions, US).start(TABLE);
      write(table, US);
      table.awaitActive(US, EU);
      for (int round = 0; round < 4; round++) {
        if (round == 1) {
          regions.isolate(EU);
        } else if (round == 3) {
          regions.heal();
        }
        mover(regions, US).start(TABLE);
        mover(regions, EU).start(TABLE);
        write(table, US, EU);
      }

      table.assertConverges(expected, US, EU);
      for (String region : regions.regions()) {
        mover(regions, region).await();
        assertEquals(expected, table.scan(region, "'IndexName':'by-value'"));
        assertEquals(0, table.status(region, region.equals(US) ? EU : US).path("Resyncs").asInt());
      }
    }
  }
}
