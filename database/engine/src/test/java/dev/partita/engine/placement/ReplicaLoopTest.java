package dev.partita.engine.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.NodeId;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.membership.Placement;
import dev.partita.storage.NoSpaceException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

/** What a node reports while it cannot open a replica. */
class ReplicaLoopTest {
  private final Queue<RuntimeException> failures = new ArrayDeque<>();
  private final Queue<SubstituteLoggingEvent> log = new ArrayDeque<>();
  private final Set<Integer> open = new HashSet<>();

  private final class Replicas implements LocalReplicas {
    @Override
    public Set<Integer> groups() {
      return open;
    }

    @Override
    public void open(int group) {
      if (!failures.isEmpty()) {
        throw failures.remove();
      }
      open.add(group);
    }

    @Override
    public void delete(int group) {
      open.remove(group);
    }

    @Override
    public GroupMembers members(int group) {
      return null;
    }
  }

  private List<Level> levelsUntilOpen() {
    NodeId here = new NodeId("a");
    ReplicaLoop loop =
        new ReplicaLoop(here, new Replicas(), Runnable::run, new SubstituteLogger("", log, false));
    for (int attempts = failures.size() + 1; attempts > 0; attempts--) {
      loop.look(Membership.NONE.with(1, new Placement(List.of(here))));
    }
    assertEquals(Set.of(1), open);
    return log.stream().map(SubstituteLoggingEvent::getLevel).toList();
  }

  @Test
  void aFullDiskIsOneWarning() {
    failures.add(new UncheckedIOException(new IOException("No space left on device")));
    failures.add(new NoSpaceException("no space left for store", new IOException()));
    assertEquals(List.of(Level.WARN), levelsUntilOpen());
  }

  @Test
  void anyOtherFailureIsAnError() {
    failures.add(new UncheckedIOException(new IOException("Permission denied")));
    assertEquals(List.of(Level.ERROR), levelsUntilOpen());
  }
}
