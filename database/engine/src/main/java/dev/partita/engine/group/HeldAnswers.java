package dev.partita.engine.group;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Holds back the answers to durable writes until the global indexes have the changes, so that a
 * client that writes and then reads an index finds its write.
 */
final class HeldAnswers {
  private final GroupState state;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<PartitionId, ArrayDeque<Held>> byPartition = new HashMap<>();

  private boolean isOver;

  private record Held(long sequence, Runnable answer) {}

  HeldAnswers(GroupState state) {
    this.state = state;
  }

  /** Runs {@code answer} once the indexes have the changes of all {@code partitions} so far. */
  void hold(List<PartitionState> partitions, Runnable answer) {
    if (partitions.isEmpty()) {
      answer.run();
      return;
    }
    PartitionState first = partitions.getFirst();
    Runnable next = () -> hold(partitions.subList(1, partitions.size()), answer);
    if (!add(first.descriptor.id(), new Held(first.counters.lastSequence(), next))) {
      next.run();
    }
  }

  /** False if the indexes have the change already, or the answer would never be released. */
  private boolean add(PartitionId partition, Held held) {
    lock.lock();
    try {
      PartitionState present = state.find(partition);
      if (isOver || present == null || present.indexedThrough() >= held.sequence) {
        return false;
      }
      byPartition.computeIfAbsent(partition, _ -> new ArrayDeque<>()).add(held);
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Runs the answers that waited for changes of a partition up to a sequence. */
  void release(PartitionId partition, long throughSequence) {
    List<Held> released = new ArrayList<>();
    lock.lock();
    try {
      ArrayDeque<Held> held = byPartition.get(partition);
      while (held != null && !held.isEmpty() && held.getFirst().sequence <= throughSequence) {
        released.add(held.removeFirst());
      }
      if (held != null && held.isEmpty()) {
        byPartition.remove(partition);
      }
    } finally {
      lock.unlock();
    }
    released.forEach(answer -> answer.answer.run());
  }

  /** Runs all answers: this replica no longer learns how far the indexes are. */
  void releaseAll() {
    List<Held> released = new ArrayList<>();
    lock.lock();
    try {
      isOver = true;
      byPartition.values().forEach(released::addAll);
      byPartition.clear();
    } finally {
      lock.unlock();
    }
    released.forEach(answer -> answer.answer.run());
  }
}
