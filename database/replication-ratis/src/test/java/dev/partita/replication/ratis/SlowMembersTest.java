package dev.partita.replication.ratis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;

class SlowMembersTest {
  private static final RaftPeerId A = RaftPeerId.valueOf("a");
  private static final RaftPeerId B = RaftPeerId.valueOf("b");
  private static final RaftPeerId C = RaftPeerId.valueOf("c");

  /** Each entry takes three samples on A, and {@code delay} samples on the others. */
  private static SlowMembers sampled(int delay) {
    SlowMembers slow = new SlowMembers();
    for (long entry = 1; entry < 20; entry++) {
      for (int sample = 0; sample < 3; sample++) {
        long others = sample < delay ? entry - 1 : entry;
        slow.sample(Map.of(A, entry - 1, B, others, C, others), entry);
      }
    }
    return slow;
  }

  @Test
  void onlyAMemberThatIsMuchSlowerThanTheMajorityIsSlow() {
    assertTrue(sampled(0).isSlow(A));
    assertFalse(sampled(0).isSlow(B));
    assertFalse(sampled(2).isSlow(A));
    assertFalse(sampled(3).isSlow(A));
  }
}
