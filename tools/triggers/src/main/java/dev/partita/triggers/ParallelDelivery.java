package dev.partita.triggers;

import dev.partita.client.JsonTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Delivers records of one shard in concurrent lanes, as Lambda's ParallelizationFactor does. All
 * records of an item are in one lane, and the shard's next records wait for all lanes. The
 * checkpoint stays before the first record that is not done.
 */
final class ParallelDelivery {
  private final StreamBatch records;
  private final BatchDelivery.Checkpoint checkpoint;
  private final BitSet done = new BitSet();
  private int saved;

  /** Delivers one batch of a lane. Called concurrently. */
  @FunctionalInterface
  interface Delivery {
    void deliver(StreamBatch batch, BatchDelivery.Checkpoint checkpoint)
        throws IOException, InterruptedException;
  }

  ParallelDelivery(StreamBatch records, BatchDelivery.Checkpoint checkpoint) {
    this.records = records;
    this.checkpoint = checkpoint;
  }

  /** Returns or throws only when no lane is running any more. Call this once. */
  void run(TriggerSettings.Batching batching, Delivery delivery)
      throws IOException, InterruptedException {
    List<List<Integer>> lanes = lanes(batching.parallelizationFactor());
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      CompletionService<Boolean> ends = new ExecutorCompletionService<>(threads);
      for (List<Integer> lane : lanes) {
        var _ = ends.submit(() -> deliver(lane, batching.recordsMax(), delivery));
      }
      try {
        boolean isComplete = true;
        for (int ended = 0; ended < lanes.size(); ended++) {
          isComplete &= ends.take().get();
        }
        if (!isComplete) {
          throw new InterruptedException("stopping");
        }
      } catch (ExecutionException failed) {
        Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
        throw new IOException(cause.getMessage(), failed);
      } finally {
        threads.shutdownNow();
      }
    }
  }

  /** The indexes of each lane's records. */
  private List<List<Integer>> lanes(int factor) throws IOException {
    List<List<Integer>> lanes = new ArrayList<>();
    Map<JsonTree, Integer> laneOfKey = new HashMap<>();
    for (int index = 0; index < records.records().size(); index++) {
      byte[] json = records.records().get(index).json().array();
      JsonTree key = JsonTree.parse(json).get("dynamodb").get("Keys");
      int next = laneOfKey.size() % factor;
      int lane = laneOfKey.computeIfAbsent(key, _ -> next);
      if (lane == lanes.size()) {
        lanes.add(new ArrayList<>());
      }
      lanes.get(lane).add(index);
    }
    return lanes;
  }

  /** Returns false if the consumer stops, which must not cancel the other lanes' deliveries. */
  private boolean deliver(List<Integer> lane, int recordsMax, Delivery delivery)
      throws IOException {
    try {
      for (int from = 0; from < lane.size(); from += recordsMax) {
        List<Integer> indexes = lane.subList(from, Math.min(lane.size(), from + recordsMax));
        List<StreamRecord> batch = indexes.stream().map(records.records()::get).toList();
        delivery.deliver(
            new StreamBatch(records.streamArn(), records.shardId(), batch),
            sequenceNumber -> doneUpTo(indexes, sequenceNumber));
      }
      return true;
    } catch (InterruptedException stopping) {
      return false;
    }
  }

  private synchronized void doneUpTo(List<Integer> indexes, String sequenceNumber)
      throws IOException {
    for (int index : indexes) {
      done.set(index);
      if (records.records().get(index).sequenceNumber().equals(sequenceNumber)) {
        break;
      }
    }
    int complete = done.nextClearBit(0);
    if (complete > saved) {
      checkpoint.doneUpTo(records.records().get(complete - 1).sequenceNumber());
      saved = complete;
    }
  }
}
