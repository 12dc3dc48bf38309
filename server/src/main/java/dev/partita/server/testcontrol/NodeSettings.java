package dev.partita.server.testcontrol;

import dev.partita.base.NodeId;
import dev.partita.base.ShiftableClock;
import dev.partita.engine.globalindex.PropagationDelay;
import dev.partita.engine.group.Groups;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.testcontrol.AwsHabits;
import dev.partita.engine.testcontrol.LinkFaults;
import dev.partita.engine.testcontrol.PastStates;
import dev.partita.engine.testcontrol.RequestFailures.Counter;
import dev.partita.engine.testcontrol.TestControls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The test controls of this node as settings.
 *
 * @param clock the service's
 * @param node null outside a cluster
 */
record NodeSettings(
    TestControls controls,
    ShiftableClock clock,
    Groups groups,
    TableCatalog catalog,
    @Nullable NodeId node) {

  /**
   * Sets something on this node.
   *
   * @param counters reach the failures that another node counts
   * @return how many transactions continue because of it; {@link SharedControls#TOO_MANY} if
   *     nothing was set
   */
  int set(Setting setting, Function<Setting.Failures, Counter> counters) {
    switch (setting) {
      case Setting.Clock(long ahead) -> clock.shift(Duration.ofMillis(ahead - clock.aheadMillis()));
      case Setting.IndexDelay(String table, long millis) ->
          controls.indexDelays().delay(table, millis);
      case Setting.StaleReads(long millis) -> staleReads(millis);
      case Setting.Habits(String text) -> controls.become(AwsHabits.parse(text));
      case Setting.Failures failures -> {
        boolean isSet =
            controls
                .requestFailures()
                .fail(
                    failures.tableName(),
                    failures.operation(),
                    failures.failure(),
                    failures.count(),
                    isHere(failures.countedBy()) ? null : counters.apply(failures));
        return isSet ? 0 : SharedControls.TOO_MANY;
      }
      case Setting.HeldTransactions(int tableId, boolean areHeld) -> {
        if (!areHeld) {
          return controls.heldTransactions().release(tableId);
        }
        controls.heldTransactions().hold(tableId);
      }
      case Setting.Capacity(String table, Boolean isEnforced) ->
          controls.enforcedTables().set(table, isEnforced);
      case Setting.Link(String from, String to, long millis) -> {
        LinkFaults links = controls.links();
        if (links != null) {
          links.set(new LinkFaults.Direction(from, to), millis);
        }
      }
      case Setting.WriteCap(int perSecond) -> controls.writeCap().set(perSecond);
      case Setting.HeldMoves held -> controls.holdMoves(held.phase());
      case Setting.Reset() -> {
        controls.reset();
        clock.reset();
      }
    }
    return 0;
  }

  /** Takes one of the failures that this node counts; false if none is left. */
  boolean take(Setting.Failures failures) {
    return controls
        .requestFailures()
        .take(failures.tableName(), failures.operation(), failures.failure());
  }

  private boolean isHere(@Nullable NodeId other) {
    return other == null || other.equals(node);
  }

  private void staleReads(long millis) {
    PastStates states = controls.pastStates();
    if (millis == 0) {
      states.off();
    } else if (millis == PropagationDelay.HELD) {
      states.hold(groups);
    } else {
      states.lag(Duration.ofMillis(millis), groups);
    }
  }

  /** All that is set here; of failures, those that this node counts. */
  List<Setting> all() {
    List<Setting> all = new ArrayList<>();
    if (clock.aheadMillis() != 0) {
      all.add(new Setting.Clock(clock.aheadMillis()));
    }
    if (controls.hasChangedHabits()) {
      all.add(new Setting.Habits(controls.habits().toString()));
    }
    long lag = controls.pastStates().lagMillis();
    if (lag != 0) {
      all.add(new Setting.StaleReads(lag));
    }
    controls
        .indexDelays()
        .delays()
        .forEach((table, millis) -> all.add(new Setting.IndexDelay(table, millis)));
    controls
        .enforcedTables()
        .tables()
        .forEach((table, isEnforced) -> all.add(new Setting.Capacity(table, isEnforced)));
    controls
        .requestFailures()
        .waiting()
        .forEach(rule ->
            all.add(
                new Setting.Failures(
                    rule.tableName(), rule.operation(), rule.failure(), rule.left(), node)));
    for (TableDescriptor table : catalog.tables().values()) {
      if (controls.heldTransactions().isHeld(table.tableId())) {
        all.add(new Setting.HeldTransactions(table.tableId(), true));
      }
    }
    if (controls.heldPhase() != null) {
      all.add(new Setting.HeldMoves(controls.heldPhase()));
    }
    if (controls.writeCap().perSecond() != 0) {
      all.add(new Setting.WriteCap(controls.writeCap().perSecond()));
    }
    LinkFaults links = controls.links();
    if (links != null) {
      links
          .all()
          .forEach((link, millis) -> all.add(new Setting.Link(link.from(), link.to(), millis)));
    }
    return all;
  }
}
