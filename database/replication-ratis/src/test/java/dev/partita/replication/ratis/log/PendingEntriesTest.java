package dev.partita.replication.ratis.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Format;
import dev.partita.base.InvariantBrokenException;
import dev.partita.replication.LogPosition;
import dev.partita.replication.ratis.TestCluster;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** No entry reaches the Raft log without the one on which it was evaluated. */
class PendingEntriesTest {
  private final PendingEntries entries = new PendingEntries();
  private final PendingEntry first = after(LogPosition.START, 1);
  private final PendingEntry second = after(first.entry().position(), 1);

  private static PendingEntry after(LogPosition last, long term) {
    return new PendingEntry(
        TestCluster.after(last, term, new byte[1], new byte[1]),
        Format.NEWEST.number(),
        _ -> {},
        term,
        0);
  }

  private static boolean isAdmitted(PendingEntry entry) {
    return entry.proposals().getFirst().admit(entry.term());
  }

  private boolean addSecond() {
    return entries.add(second, first.entry().position());
  }

  @BeforeEach
  void addFirst() {
    assertTrue(entries.add(first, null));
  }

  @Test
  void anEntryCannotOvertakeItsPredecessor() {
    assertTrue(addSecond());
    assertFalse(isAdmitted(second));
    assertTrue(isAdmitted(first));
    assertTrue(isAdmitted(second));
  }

  @Test
  void itFollowsOneThatWasAppliedDuringItsEvaluation() {
    assertTrue(isAdmitted(first));
    assertEquals(first, entries.remove(first::equals));
    assertTrue(addSecond() && isAdmitted(second));
  }

  @Test
  void itDoesNotFollowOneThatRatisRefused() {
    assertTrue(first.isCertainlyNotLogged());
    assertFalse(addSecond() && isAdmitted(second));
  }

  @Test
  void itDoesNotFollowOneThatFailedAfterItsAdmission() {
    assertTrue(isAdmitted(first));
    assertFalse(first.isCertainlyNotLogged());
    assertFalse(addSecond() && isAdmitted(second));
  }

  @Test
  void itDoesNotFollowOneThatTimedOutOrWasNeverAdded() {
    assertFalse(entries.add(after(second.entry().position(), 1), second.entry().position()));
    assertEquals(List.of(first), entries.removeAllWith(first));
    assertFalse(addSecond());
  }

  @Test
  void onlyALaterTermMayIgnoreTheEntriesInFlight() {
    assertThrows(InvariantBrokenException.class, () -> entries.add(second, null));
    assertTrue(entries.add(after(LogPosition.START, 2), null));
  }
}
