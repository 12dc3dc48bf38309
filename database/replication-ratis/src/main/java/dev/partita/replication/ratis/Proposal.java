package dev.partita.replication.ratis;

import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * A message on its way into the Raft log, which is logged at most once and only under the
 * leadership that made it. Ratis gives the same answer to a message that it has refused and to one
 * that it had logged when its leader fell; this tells them apart.
 */
final class Proposal implements Message {
  private enum Stage {
    SENT,
    LOGGED,
    GIVEN_UP
  }

  private final long term;
  private final ByteString content;
  private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.SENT);

  /**
   * A message to be logged in one term.
   *
   * @param term of Raft's, in which this node leads
   */
  Proposal(long term, ByteString content) {
    this.term = term;
    this.content = content;
  }

  @Override
  public ByteString getContent() {
    return content;
  }

  /**
   * Called with Ratis's locks held, right before the message is logged in {@code presentTerm}.
   *
   * @return false if it must not be logged
   */
  boolean admit(long presentTerm) {
    return presentTerm == term && stage.compareAndSet(Stage.SENT, Stage.LOGGED);
  }

  /** Whether it is certain that the message was not logged and never will be. */
  boolean giveUp() {
    return stage.compareAndSet(Stage.SENT, Stage.GIVEN_UP) || stage.get() == Stage.GIVEN_UP;
  }
}
