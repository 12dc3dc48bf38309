package dev.partita.global.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.InvariantBrokenException;
import dev.partita.engine.index.IndexDefinition;
import dev.partita.engine.index.ProjectedAttributes;
import dev.partita.engine.metadata.GlobalTable;
import dev.partita.engine.metadata.Member;
import dev.partita.engine.metadata.ReplicaOverrides;
import dev.partita.engine.metadata.ReplicationRecord;
import dev.partita.engine.metadata.SharedSettings;
import dev.partita.model.AttributeType;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.model.KeyType;
import dev.partita.model.api.BillingMode;
import dev.partita.model.api.OnDemandThroughput;
import dev.partita.model.api.ProjectionType;
import dev.partita.model.api.SseType;
import dev.partita.model.api.StreamViewType;
import dev.partita.model.api.TableClass;
import dev.partita.model.api.WarmThroughput;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** How versions of a global table travel and merge. */
class GlobalTableVersionsTest {

  private static final KeySchema KEY =
      KeySchema.of(List.of(new KeyAttribute("id", KeyType.HASH, AttributeType.S)));

  private final Random random = new Random(Long.getLong("partita.seed", 1));

  private @Nullable Long number() {
    return random.nextBoolean() ? null : (Long) random.nextLong();
  }

  private SharedSettings.Units units() {
    return new SharedSettings.Units(
        random.nextInt(100),
        random.nextInt(100),
        random.nextBoolean() ? null : new OnDemandThroughput(number(), number()),
        random.nextBoolean() ? null : new WarmThroughput(number(), number()));
  }

  private ReplicaOverrides overrides() {
    return random.nextBoolean()
        ? ReplicaOverrides.NONE
        : new ReplicaOverrides(
            Map.of("", random.nextLong()), Map.of("índex", 7L), TableClass.STANDARD, "key");
  }

  private GlobalTable global(int size) {
    IndexDefinition index =
        new IndexDefinition(
            "índex", 0, KEY, new ProjectedAttributes(ProjectionType.INCLUDE, List.of("a", "b")));
    SharedSettings settings =
        new SharedSettings(
            KEY,
            random.nextBoolean() ? List.of() : List.of(index),
            List.of(index),
            random.nextBoolean() ? BillingMode.PROVISIONED : BillingMode.PAY_PER_REQUEST,
            Map.of("", units(), "índex", units()),
            random.nextBoolean() ? null : TableClass.STANDARD_INFREQUENT_ACCESS,
            random.nextBoolean() ? null : SseType.KMS,
            random.nextBoolean() ? null : "until",
            StreamViewType.KEYS_ONLY);
    List<Member> members =
        IntStream.range(0, size)
            .mapToObj(number ->
                new Member(
                    number,
                    "r" + number,
                    Member.Status.ACTIVE,
                    0,
                    random.nextLong(),
                    4,
                    overrides(),
                    random.nextBoolean() ? "" : "uuid" + number))
            .toList();
    return new GlobalTable("id", 0, random.nextInt(100), size, members, List.of(), settings);
  }

  private static GlobalTable merge(int own, GlobalTable ours, int from, GlobalTable theirs) {
    return LocalReplicas.merge(
        new ReplicationRecord(ours, own, false, true, 0), "r" + from, theirs);
  }

  @Test
  void messagesSurviveTheWireAndDamageIsFound() {
    for (int round = 0; round < 200; round++) {
      GlobalTable known = global(2 + random.nextInt(4));
      GlobalTable proposal = known.withLost(1).takenOver(0);
      byte[] bytes = new Message("table", known, proposal, new byte[0]).encode();
      assertEquals(known, Message.decode(bytes).known());
      assertEquals(proposal, Message.decode(bytes).proposal());
      bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
      assertThrows(InvariantBrokenException.class, () -> Message.decode(bytes));
    }
  }

  @Test
  void aRemovedMemberCannotUndoItsRemoval() {
    GlobalTable start = global(3);
    GlobalTable survivors = start.withLost(0).takenOver(2);
    GlobalTable alone = start.withLost(1).takenOver(0).takenOver(0);
    assertTrue(alone.isAfter(survivors));
    assertEquals(survivors, merge(2, survivors, 0, alone));
    assertEquals(survivors, merge(0, alone, 2, survivors));
  }

  @Test
  void concurrentRemovalsInDifferentRegionsAllHold() {
    for (int round = 0; round < 200; round++) {
      GlobalTable start = global(6);
      GlobalTable[] known = new GlobalTable[6];
      for (int own = 3; own < 6; own++) {
        known[own] = start.withLost(own - 3).takenOver(own);
      }
      for (int step = 0; step < 200; step++) {
        int own = 3 + random.nextInt(3);
        int from = 3 + random.nextInt(3);
        known[own] = merge(own, known[own], from, known[from]);
      }
      assertEquals(List.of(3, 4, 5), known[3].members().stream().map(Member::number).toList());
      assertEquals(known[3], known[4]);
      assertEquals(known[3], known[5]);
    }
  }
}
