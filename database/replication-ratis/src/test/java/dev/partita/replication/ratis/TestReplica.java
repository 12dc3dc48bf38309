package dev.partita.replication.ratis;

import dev.partita.replication.LeadershipListener;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.WriteSet;
import java.lang.reflect.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A replica of a test's group, with what its log has reported. */
final class TestReplica implements LeadershipListener, AutoCloseable {
  final RatisLog log;
  private long epoch;
  private int replacements;
  private int applied;
  private @Nullable String leader;

  TestReplica(TestNode node, int groupId, List<Member> members) {
    this(node.node.open(groupId, members));
  }

  TestReplica(RatisLog log) {
    this.log = log;
    log.start(this);
  }

  @Override
  public synchronized void leads(long term) {
    if (term <= epoch) {
      throw new AssertionError("term " + term + " after " + epoch);
    }
    epoch = term;
    leader = "";
    notifyAll();
  }

  @Override
  public synchronized void follows(@Nullable String hint) {
    leader = hint;
    notifyAll();
  }

  @Override
  public synchronized void replaced(KeyValueStore store) {
    replacements++;
    notifyAll();
  }

  @Override
  public synchronized void applied(WriteSet writeSet) {
    applied++;
  }

  /** How many entries of others it was told of. */
  synchronized int applied() {
    return applied;
  }

  /** How often the store was replaced. */
  synchronized int replacements() {
    return replacements;
  }

  synchronized boolean isLeading() {
    return "".equals(leader);
  }

  /** The node that leads, as far as this one has heard; null if nobody does, or this one. */
  synchronized @Nullable String leader() {
    return isLeading() ? null : leader;
  }

  /** The last epoch in which this replica has led. */
  synchronized long epoch() {
    return epoch;
  }

  synchronized void awaitLeadership() {
    while (!isLeading()) {
      try {
        wait();
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }
  }

  KeyValueStore store() {
    return log.store();
  }

  @Override
  public void close() {
    log.close();
    log.store().close();
  }

  /** The store and position of a log, which it does not expose. */
  static Replica replicaOf(RatisLog log) {
    try {
      Field field = RatisLog.class.getDeclaredField("replica");
      field.setAccessible(true);
      return (Replica) field.get(log);
    } catch (ReflectiveOperationException changed) {
      throw new LinkageError("RatisLog has changed", changed);
    }
  }
}
