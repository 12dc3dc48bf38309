package dev.partita.engine.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.partita.base.Bytes;
import dev.partita.engine.change.ChangeLogState;
import dev.partita.engine.change.ChangeRecord;
import dev.partita.engine.feed.ChangeReader;
import dev.partita.engine.feed.TableFeed;
import dev.partita.engine.metadata.Subscription;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Subscriptions that begin or end while a partition moves. */
class MovedSubscriptionsTest {
  private final MovingNode node = new MovingNode();

  private void subscribe(String id) {
    List<Subscription> only = List.of(new Subscription(id, "test", true, Map.of()));
    node.change(_ -> node.table().withDerived(node.table().derived().withSubscriptions(only)));
  }

  /** The restart ends the move's turn, so the change also gets in after the seal. */
  @ParameterizedTest
  @EnumSource(names = {"COPYING", "SEALING", "ACTIVATING", "SWITCHING", "CLEARING"})
  void theChildGetsAChangeThatItsParentMissed(MovePhase phase) throws IOException {
    node.create(null);
    subscribe("old");
    node.fill(10);
    MoveProgress move = node.startUntil(phase);
    node.restart();
    node.log(move.target()).follow(null);

    subscribe("new");
    node.log(move.target()).lead();
    assertEquals(MoveEnding.Result.COMPLETED, node.finish().result());
    node.verify();

    ChangeLogState log = Objects.requireNonNull(node.group(move.target()).changeLog(move.child()));
    assertNull(log.cursor("old"));
    node.put(0, 1);
    ChangeReader reader =
        new TableFeed(node.catalog, node.groups, node.controlPlane, node.table()).changes("new");
    List<ChangeRecord> changes = new ArrayList<>();
    for (List<ChangeRecord> page = reader.next(); page != null; page = reader.next()) {
      changes.addAll(page);
    }
    assertEquals(node.model.get(Bytes.wrap(node.key(0))), changes.getLast().newImage());
  }
}
