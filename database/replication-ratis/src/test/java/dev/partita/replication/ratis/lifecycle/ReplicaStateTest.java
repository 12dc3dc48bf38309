package dev.partita.replication.ratis.lifecycle;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.replication.ratis.integrity.Fault;
import dev.partita.replication.ratis.lifecycle.Diverged.Kind;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Abandon;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Damaged;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Differs;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Rebuild;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Repaired;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Replaced;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Step;
import dev.partita.replication.ratis.lifecycle.ReplicaEvent.Withdrawn;
import dev.partita.replication.ratis.lifecycle.ReplicaState.Ended;
import dev.partita.replication.ratis.lifecycle.ReplicaState.Fenced;
import dev.partita.replication.ratis.lifecycle.ReplicaState.Halted;
import dev.partita.replication.ratis.lifecycle.ReplicaState.Running;
import dev.partita.replication.ratis.lifecycle.ReplicaState.Starting;
import dev.partita.replication.ratis.lifecycle.ReplicaState.Stopped;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReplicaStateTest {
  private static final Fault STORE = Fault.ofStore("store");
  private static final Fault LOG = Fault.ofLog("log");
  private static final Fault DIFFERS = Fault.ofLog("differs");
  private static final Diverged DISPUTE = new Diverged(Kind.DISPUTED, List.of(), "differs");
  private static final Diverged COPY = new Diverged(Kind.DISPUTED, List.of("a"), "differs");
  private static final Diverged HALT = new Diverged(Kind.HALTED, List.of(), "differs");
  private static final Diverged FROM_ANY = new Diverged(Kind.REBUILDING, List.of(), "differs");
  private static final Diverged FROM_A = new Diverged(Kind.REBUILDING, List.of("a"), "differs");

  private static final Map<String, ReplicaEvent> EVENTS =
      Map.ofEntries(
          entry("start", Step.START),
          entry("started", Step.STARTED),
          entry("stop", Step.STOP),
          entry("diskFull", Step.DISK_FULL),
          entry("confirmed", Step.CONFIRMED),
          entry("remove", Step.REMOVE),
          entry("close", Step.CLOSE),
          entry("badStore", new Damaged(STORE, false)),
          entry("badLog", new Damaged(LOG, false)),
          entry("rejected", new Damaged(LOG, true)),
          entry("leftStore", new Withdrawn(STORE)),
          entry("leftLog", new Withdrawn(LOG)),
          entry("leftRebuild", new Withdrawn(DIFFERS)),
          entry("leftHalt", new Withdrawn(Fault.ofLog("halted: differs"))),
          entry("dispute", new Differs(DISPUTE)),
          entry("inherit", new Differs(COPY)),
          entry("halt", new Differs(HALT)),
          entry("outvoted", new Differs(FROM_A)),
          entry("rebuild", new Rebuild(List.of())),
          entry("rebuildFromA", new Rebuild(List.of("a"))),
          entry("abandon", new Abandon("differs")),
          entry("replaced", new Replaced(FROM_ANY, null)),
          entry("replacedByCopy", new Replaced(FROM_ANY, COPY)),
          entry("replacedDispute", new Replaced(DISPUTE, null)),
          entry("replacedHalt", new Replaced(HALT, null)),
          entry("newStore", new Repaired(STORE)),
          entry("newLog", new Repaired(LOG)),
          entry("rebuilt", new Repaired(DIFFERS)));

  /** Every state that any sequence of the events reaches. */
  private static Set<ReplicaState> reachable() {
    Set<ReplicaState> states = new HashSet<>();
    Deque<ReplicaState> pending = new ArrayDeque<>();
    Stream.of(null, DISPUTE, COPY, HALT, FROM_ANY, FROM_A)
        .map(ReplicaState::initial)
        .forEach(pending::add);
    while (!pending.isEmpty()) {
      ReplicaState state = pending.remove();
      if (states.add(state)) {
        EVENTS.values().forEach(event -> pending.add(state.on(event)));
      }
    }
    return states;
  }

  private static ReplicaState after(ReplicaState initial, String events) {
    ReplicaState state = initial;
    for (String event : events.split(" ", -1)) {
      state = state.on(EVENTS.get(event));
    }
    return state;
  }

  private static void assertPath(String events, ReplicaState expected) {
    assertEquals(expected, after(new Running(null), events), events);
  }

  @Test
  void theSearchCoversEveryTypeOfStateAndEvent() {
    assertEquals(
        Set.of(ReplicaState.class.getPermittedSubclasses()),
        reachable().stream().map(Object::getClass).collect(Collectors.toSet()));
    assertEquals(
        Set.of(ReplicaEvent.class.getPermittedSubclasses()),
        EVENTS.values().stream().map(Object::getClass).collect(Collectors.toSet()));
    assertTrue(EVENTS.values().containsAll(List.of(Step.values())));
  }

  @Test
  void everyEventIsSafeInEveryState() {
    for (ReplicaState before : reachable()) {
      for (ReplicaEvent event : EVENTS.values()) {
        ReplicaState after = before.on(event);
        assertAll(
            before + " on " + event + " gives " + after,
            () -> checkPermissions(after),
            () -> checkFault(before, event, after),
            () -> checkDiverged(before, event, after),
            () -> assertEquals(after, after.on(event), "a repeated event changes nothing"),
            () ->
                assertEquals(
                    before instanceof Ended || event == Step.REMOVE || event == Step.CLOSE,
                    after instanceof Ended),
            () ->
                assertEquals(
                    before instanceof Starting && event == Step.STARTED,
                    !before.mayVote() && after.mayVote()));
      }
    }
  }

  private static void checkPermissions(ReplicaState state) {
    if (state.fault() != null || state instanceof Ended) {
      assertFalse(state.mayStart() || state.mayVote());
    }
    if (state.is(Kind.HALTED) || state.is(Kind.REBUILDING)) {
      assertTrue(state.fault().isLogLost());
    }
    assertEquals(
        state.is(Kind.HALTED) || state.mustWithdraw() || state instanceof Ended,
        !state.mayBeReplaced());
  }

  private static void checkFault(ReplicaState before, ReplicaEvent event, ReplicaState after) {
    if (event instanceof Damaged damaged) {
      assertTrue(after.fault().isLogLost() || !damaged.fault().isLogLost());
    }
    if (before.fault() != null && after.fault() == null) {
      assertEquals(new Repaired(before.fault()), event);
    } else if (before.fault() != null && before.fault().isLogLost()) {
      assertTrue(after.fault().isLogLost());
    }
    if (before.mustWithdraw() && !after.mustWithdraw() && !(after instanceof Ended)) {
      assertEquals(new Withdrawn(before.fault()), event);
    }
    if (before.mayVote() && after.fault() != null) {
      assertEquals(!event.equals(EVENTS.get("rejected")), after.mustWithdraw());
    }
  }

  private static void checkDiverged(ReplicaState before, ReplicaEvent event, ReplicaState after) {
    boolean isOperator = event instanceof Rebuild || event instanceof Abandon;
    boolean isReplaced =
        event instanceof Replaced replaced && replaced.resolved().equals(before.diverged());
    if (before.is(Kind.HALTED)) {
      assertTrue(after.is(isOperator ? Kind.REBUILDING : Kind.HALTED));
    } else if (before.is(Kind.REBUILDING)) {
      assertTrue(isOperator || isReplaced || before.diverged().equals(after.diverged()));
    } else if (event instanceof Differs differs) {
      assertTrue(after.is(differs.finding().kind()));
    } else if (before.is(Kind.DISPUTED) && after.diverged() == null) {
      assertTrue(isReplaced || event == Step.CONFIRMED);
    }
  }

  @Test
  void everyStateThatHasNotEndedCanReturnToService() {
    for (ReplicaState state : reachable()) {
      String events = "rebuild leftStore leftLog leftRebuild replaced newStore newLog rebuilt";
      assertEquals(
          !(state instanceof Ended),
          after(state, events + " start started").mayVote(),
          state.toString());
    }
  }

  @Test
  void aFullDiskIsReportedUntilAStartSucceeds() {
    assertPath("diskFull stop start", new Starting(true, null));
    assertPath("diskFull start stop", new Stopped(true, null));
    assertPath("stop start diskFull started", new Stopped(true, null));
    assertPath("diskFull start started stop", new Stopped(false, null));
  }

  @Test
  void aLaterFaultOutlastsTheWorkInProgress() {
    assertPath("stop start badStore started", new Fenced(STORE, true, null));
    assertPath("badStore badLog leftStore", new Fenced(LOG, true, null));
    assertPath("badStore leftStore badLog newStore", new Fenced(LOG, false, null));
    assertPath("badStore leftStore halt newStore", new Halted(true, HALT));
    assertPath("close halt remove", new Ended(true, new Halted(true, HALT)));
    assertPath("remove close", new Ended(true, new Running(null)));
  }

  @Test
  void aRebuildFollowsTheOperatorsLastChoice() {
    assertPath("rebuildFromA", new Running(null));
    assertPath("dispute rebuild", new Running(DISPUTE));
    assertPath("dispute rebuildFromA", new Fenced(DIFFERS, true, FROM_A));
    assertPath(
        "halt rebuild leftRebuild rebuildFromA replaced rebuilt",
        new Fenced(DIFFERS, true, FROM_A));
  }

  @Test
  void aCopyStaysDisputedUntilItIsConfirmed() {
    assertPath("halt rebuild leftRebuild replacedByCopy rebuilt dispute", new Stopped(false, COPY));
    assertPath("dispute inherit replacedDispute", new Running(COPY));
    assertPath("inherit confirmed", new Running(null));
  }
}
