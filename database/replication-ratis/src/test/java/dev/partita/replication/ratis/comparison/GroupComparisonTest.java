package dev.partita.replication.ratis.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.replication.ratis.comparison.ComparisonResult.Outcome;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.WriteSet;
import dev.partita.storage.format.FieldWriter;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupComparisonTest {
  private static List<String> verdicts(FakeGroup group, String word) {
    return group.verdicts.stream().filter(line -> line.contains(word)).toList();
  }

  private static void change(FakeGroup group, String node, int row) {
    group.put(node, ColumnFamily.ITEMS, FakeGroup.key(row), "other");
  }

  @Test
  void equalReplicasAreComparedInRangesWhileTheyAreWritten() throws InterruptedException {
    try (FakeGroup group = new FakeGroup("abc")) {
      group.put("b", ColumnFamily.META, "\0\2", "its own Raft position");
      group.beforeMarker =
          marker -> List.of("a", "b", "c").forEach(node -> change(group, node, 7 * marker % 100));

      ComparisonResult result = group.compare(false);

      assertEquals(
          new ComparisonResult(Outcome.EQUAL, List.of("a", "b", "c"), List.of(), 1_000, List.of()),
          result);
      assertEquals(10 + ColumnFamily.values().length - 1, group.markers);
      assertEquals(3, verdicts(group, "confirmed").size());
      assertEquals(3, verdicts(group, "completed").size());
    }
  }

  @Test
  void anyChangedOrMissingRowIsFound() throws InterruptedException {
    for (int row = 0; row < FakeGroup.ROWS; row++) {
      for (boolean isMissing : List.of(false, true)) {
        try (FakeGroup group = new FakeGroup("abc")) {
          change(group, "b", row);
          if (isMissing) {
            WriteSet deletion = new WriteSet();
            deletion.delete(ColumnFamily.ITEMS, FakeGroup.key(row).getBytes(UTF_8));
            group.replica("b").store.write(deletion, new WriteSet());
          }

          assertEquals(List.of("b"), group.compare(false).differing(), "row " + row);
          assertEquals(
              List.of("b disputed", "a confirmed", "c confirmed", "b set aside for [a, c]"),
              group.verdicts);
        }
      }
    }
  }

  @Test
  void anExtraRowIsFoundInEveryColumnFamily() throws InterruptedException {
    for (ColumnFamily family : ColumnFamily.values()) {
      try (FakeGroup group = new FakeGroup("abc")) {
        group.put("a", family, "zzz", "");

        assertEquals(Outcome.MINORITY_DIFFERS, group.compare(false).outcome(), family.name());
        assertEquals(List.of("a set aside for [b, c]"), verdicts(group, "aside"));
      }
    }
  }

  @Test
  void replicasThatDifferInDifferentRangesFormNoMajority() throws InterruptedException {
    try (FakeGroup group = new FakeGroup("abc")) {
      change(group, "a", 5);
      change(group, "b", 95);

      assertEquals(Outcome.NO_MAJORITY, group.compare(false).outcome());
      assertEquals(List.of(), verdicts(group, "aside"));
      assertEquals(3, Set.copyOf(verdicts(group, "disputed")).size());
    }
  }

  @Test
  void anEarlierSuspectIsPreservedAsSoonAsTheMajorityIsLost() throws InterruptedException {
    try (FakeGroup group = new FakeGroup("abc")) {
      change(group, "a", 5);
      change(group, "b", 25);
      group.beforeMarker =
          _ -> {
            if (!verdicts(group, "preserved").isEmpty()) {
              group.down.addAll(FakeGroup.names("abc"));
            }
          };

      assertEquals(Outcome.INCOMPLETE, group.compare(false).outcome());
      assertEquals(
          List.of("a preserved", "b preserved", "c preserved"), verdicts(group, "preserved"));
    }
  }

  @Test
  void learnersAndAbsentVotersDoNotMakeAMajority() throws InterruptedException {
    try (FakeGroup group = new FakeGroup("abcXY")) {
      change(group, "b", 5);
      group.down.add("c");

      assertEquals(Outcome.NO_MAJORITY, group.compare(false).outcome());
      assertEquals(List.of(), verdicts(group, "aside"));
    }
  }

  @Test
  void copiesOfADisputedReplicaCountOnlyIfAllAgree() throws InterruptedException {
    try (FakeGroup group = new FakeGroup("abc")) {
      change(group, "a", 5);
      group.copies.add("c");
      assertEquals(Outcome.NO_MAJORITY, group.compare(false).outcome());
      assertEquals(3, Set.copyOf(verdicts(group, "preserved")).size());

      change(group, "b", 5);
      change(group, "c", 5);
      group.copies.add("b");
      assertEquals(Outcome.EQUAL, group.compare(false).outcome());
      assertEquals(3, verdicts(group, "confirmed").size());
    }
  }

  @Test
  void aComparisonDoesNotEndADisputeThatBeganDuringIt() throws InterruptedException {
    try (FakeGroup group = new FakeGroup("abc")) {
      byte[] dispute =
          new FieldWriter()
              .integer(Protocol.KIND, Protocol.DISPUTE)
              .text(Protocol.REASON, "an entry differs")
              .toRecord();
      group.beforeMarker =
          marker -> {
            if (marker == 9) {
              assertDoesNotThrow(() -> group.replica("b").service.answer(dispute));
            }
          };

      assertEquals(Outcome.INCOMPLETE, group.compare(false).outcome());
      assertEquals(List.of("b disputed", "a confirmed", "c confirmed"), group.verdicts);
      assertEquals(Outcome.EQUAL, group.compare(false).outcome());
    }
  }

  @Test
  void aReplicaThatFailsOrIsRebuiltIsNotCountedAsEqual() throws InterruptedException {
    try (FakeGroup group = new FakeGroup("abcde")) {
      group.beforeMarker =
          marker -> {
            if (marker == 3) {
              group.down.add("d");
              group.replica("e").service.replaced();
            }
          };

      ComparisonResult result = group.compare(false);

      assertEquals(Outcome.INCOMPLETE, result.outcome());
      assertEquals(List.of("a", "b", "c"), result.equal());
      assertEquals(
          List.of(
              "node d was not compared: down",
              "node e was not compared: it was restarted or rebuilt during the comparison"),
          result.problems());
      assertEquals(List.of(), verdicts(group, "completed"));
    }
  }

  @Test
  void aScheduledComparisonWaitsForAllReplicas() throws InterruptedException {
    try (FakeGroup group = new FakeGroup("abc")) {
      group.down.add("c");

      assertEquals(Outcome.INCOMPLETE, group.compare(true).outcome());
      assertEquals(0, group.markers);
    }
  }

  @Test
  void aDifferenceThatTheNextScanDoesNotRepeatIsIgnored() throws InterruptedException {
    try (FakeGroup group = new FakeGroup("abc")) {
      group.beforeMarker =
          marker ->
              group.put("b", ColumnFamily.ITEMS, FakeGroup.key(0), marker == 1 ? "wrong" : "value");

      assertEquals(Outcome.EQUAL, group.compare(false).outcome());
    }
  }

  @Test
  void nothingIsSetAsideAfterTheMembersHaveChanged() throws InterruptedException {
    try (FakeGroup group = new FakeGroup("abc")) {
      change(group, "b", 5);
      group.beforeMarker =
          marker -> group.members.removeIf(member -> marker == 9 && member.node().equals("c"));

      ComparisonResult result = group.compare(false);

      assertEquals(Outcome.INCOMPLETE, result.outcome());
      assertTrue(result.problems().getLast().contains("[[a, c], [b]] differed"), result.toString());
      assertEquals(List.of("b disputed"), group.verdicts);
    }
  }

  @Test
  void aReplicaThatFailsAfterADifferenceStaysDisputed() throws InterruptedException {
    try (FakeGroup group = new FakeGroup("abc")) {
      change(group, "b", 5);
      group.beforeMarker =
          marker -> {
            if (marker == 9) {
              group.down.add("b");
            }
          };

      assertEquals(Outcome.INCOMPLETE, group.compare(false).outcome());
      assertEquals(List.of("b disputed", "a confirmed", "c confirmed"), group.verdicts);
    }
  }
}
