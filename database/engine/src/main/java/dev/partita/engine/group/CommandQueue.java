package dev.partita.engine.group;

import dev.partita.base.TurnQueue;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The commands that wait for a group's writer: bounded by bytes, of which one table may hold at
 * most half. Tables take turns by the time that their commands take, and so do the quick and the
 * slow commands of a table.
 */
final class CommandQueue {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition filled = lock.newCondition();
  private final TurnQueue<Lane, GroupCommand> turns = new TurnQueue<>();
  private final Map<Integer, Long> bytesByTable = new HashMap<>();
  private final long bytesMax;
  private final QueueBudget budget;
  private long bytes;

  private int commands;

  /** The number of commands that ends {@link #await}; 0 if nobody waits. */
  private int awaited;

  /** The quick or the slow commands of a table. */
  record Lane(int tableId, boolean isSlow) {}

  /**
   * A command that was taken, and the flow whose time it takes.
   *
   * @param flow {@link #ended} or {@link #defer} must be called once for it
   */
  record Taken(GroupCommand command, TurnQueue.Flow<Lane, GroupCommand> flow) {}

  CommandQueue(long bytesMax, QueueBudget budget) {
    this.budget = budget;
    this.bytesMax = bytesMax;
  }

  /** False if there is no room for the command. */
  boolean offer(GroupCommand command) {
    lock.lock();
    try {
      int size = command.queuedBytes();
      if (bytes + size > bytesMax
          || !budget.allows(bytes, bytes + size)
          || bytesByTable.getOrDefault(command.tableId(), 0L) + size > bytesMax / 2) {
        return false;
      }
      add(command, /* isSlow= */ false);
      return true;
    } finally {
      lock.unlock();
    }
  }

  private void add(GroupCommand command, boolean isSlow) {
    turns.add(new Lane(command.tableId(), isSlow), command);
    count(command, command.queuedBytes());
    if (++commands == awaited) {
      filled.signal();
    }
  }

  /** Blocks until the queue holds {@code count} commands, for at most {@code nanos}. */
  void await(int count, long nanos) {
    lock.lock();
    try {
      awaited = count;
      long remaining = nanos;
      while (commands < count && remaining > 0) {
        remaining = filled.awaitNanos(remaining);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      awaited = 0;
      lock.unlock();
    }
  }

  int size() {
    lock.lock();
    try {
      return commands;
    } finally {
      lock.unlock();
    }
  }

  private void count(GroupCommand command, long more) {
    if (more == 0) {
      return;
    }
    budget.resized(bytes, bytes + more);
    bytes += more;
    bytesByTable.merge(
        command.tableId(), more, (before, change) -> before + change == 0 ? null : before + change);
  }

  /**
   * Moves commands to {@code taken}: up to {@code countMax}, and as many as are expected to take
   * {@code nanosMax} together, at least one. Commands of a table keep their order, except for slow
   * ones.
   */
  void take(ArrayDeque<Taken> taken, int countMax, long nanosMax) {
    lock.lock();
    try {
      long nanos = 0;
      while (taken.size() < countMax && nanos < nanosMax) {
        TurnQueue.Flow<Lane, GroupCommand> flow = turns.next();
        if (flow == null) {
          return;
        }
        nanos += flow.expectedNanos();
        GroupCommand command = turns.poll();
        if (command != null) {
          count(command, -command.queuedBytes());
          commands--;
          taken.add(new Taken(command, flow));
        }
      }
    } finally {
      lock.unlock();
    }
  }

  /** Notes how long the commands took, each at the same place of {@code nanos}. */
  void ended(List<Taken> commands, long[] nanos) {
    lock.lock();
    try {
      for (int index = 0; index < commands.size(); index++) {
        turns.ended(commands.get(index).flow(), nanos[index]);
      }
    } finally {
      lock.unlock();
    }
  }

  /** As above for one command that turned out to be slow: charges the time to the slow commands. */
  void endedSlowly(Taken taken, long nanos) {
    lock.lock();
    try {
      if (taken.flow().key().isSlow()) {
        turns.ended(taken.flow(), nanos);
      } else {
        turns.returned(taken.flow());
        turns.charge(new Lane(taken.command().tableId(), /* isSlow= */ true), nanos);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Puts back a command that turned out to be slow; from now on it waits among the slow ones. */
  void defer(Taken taken) {
    lock.lock();
    try {
      turns.returned(taken.flow());
      add(taken.command(), /* isSlow= */ true);
    } finally {
      lock.unlock();
    }
  }

  boolean isEmpty() {
    lock.lock();
    try {
      return turns.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  /** The bytes of the waiting commands. */
  long bytes() {
    lock.lock();
    try {
      return bytes;
    } finally {
      lock.unlock();
    }
  }
}
