package dev.partita.replication.ratis.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.partita.base.Clock;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ChecksumMonitorTest {
  private final FakeGroup group = new FakeGroup("abc");
  private final ChecksumMonitor monitor =
      new ChecksumMonitor(1, "a", group.replica("a").checksum(), group, Clock.SYSTEM);

  @AfterEach
  void close() {
    monitor.close();
    group.close();
  }

  private void apply(String nodes, long first, long last) {
    for (String node : FakeGroup.names(nodes)) {
      for (long index = first; index <= last; index++) {
        group.replica(node).checksum().add(1, index, 31 * index);
      }
    }
  }

  @Test
  void lagRestartsAndOverrunRingsAreNoDifference() throws InterruptedException {
    long last = 3L * RunningChecksum.ENTRIES_MAX;
    apply("a", 0, last);
    apply("b", 0, last - 50);
    group.replica("c").checksum().restart(last + 1);
    assertNull(monitor.check(group.members));

    apply("b", last - 49, last);
    assertNull(monitor.check(group.members));

    int requests = group.requests;
    assertNull(monitor.check(group.members));
    assertEquals(requests, group.requests, "an idle group sends nothing");
  }

  @Test
  void anEntryThatALaggingFollowerAppliesDifferentlyIsFound() throws InterruptedException {
    apply("ab", 0, 100);
    apply("c", 0, 49);
    assertNull(monitor.check(group.members));

    group.replica("c").checksum().add(1, 50, 0);
    apply("c", 51, 60);

    assertEquals(List.of("c"), monitor.check(group.members).differing());
    assertEquals(List.of("c set aside for [a, b]"), group.verdicts);
  }

  @Test
  void withoutAThirdChecksumNothingIsSetAside() throws InterruptedException {
    apply("ab", 0, 9);
    group.replica("a").checksum().add(1, 10, 0);
    group.replica("b").checksum().add(2, 10, 0);
    group.down.add("c");

    assertEquals(ComparisonResult.Outcome.NO_MAJORITY, monitor.check(group.members).outcome());
    assertEquals(List.of("a disputed", "a preserved", "b disputed", "b preserved"), group.verdicts);
  }
}
