package dev.partita.replication.ratis.transport;

import dev.partita.base.Internal;
import org.apache.ratis.protocol.RaftPeerId;

/** Implemented by a group's state machine, which is how its appenders find it. */
@Internal
public interface LeaderAuthority {
  /**
   * For how long another leader may have acknowledged writes, assuming that {@code follower} is
   * still in this leader's term. Must not block.
   */
  long unconfirmedNanos(RaftPeerId follower);
}
