package dev.partita.engine.controlplane;

import dev.partita.base.Bytes;
import dev.partita.base.retry.Backoff;
import dev.partita.engine.group.Group;
import dev.partita.engine.group.GroupCommand;
import dev.partita.engine.group.KeysPart;
import dev.partita.engine.group.NotLeadingException;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.group.UnreachableException;
import dev.partita.engine.group.WrongPartitionException;
import dev.partita.engine.metadata.BackfillPosition;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.storage.StoreClosedException;
import dev.partita.storage.format.KeyRange;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs a backfill over one partition: reads keys a chunk at a time and has the group refresh the
 * items. At most a few chunks are in flight, so that clients' writes do not wait long behind them,
 * and few of its records wait for the indexes, so that they do not cause writes to be throttled.
 */
final class BackfillWalker {
  private static final int PART_ITEMS_MAX = 128;
  private static final int PARTS_SENT_MAX = 2;

  /** A writer never divides a command, so the writes of clients wait for at least this many. */
  private static final int CHUNK_ITEMS_MAX = 32;

  private static final int UNINDEXED_ITEMS_MAX = 4_096;
  private static final long UNINDEXED_BYTES_MAX = 4 << 20;
  private static final int KEY_OVERHEAD_BYTES = 32;
  private static final Backoff INDEX_POLL = new Backoff(5, 160);
  private static final long RETRY_MILLIS = 50;
  private static final long UNKNOWN = Long.MAX_VALUE;

  private final Backfill backfill;
  private final PartitionInstaller groups;
  private final ReplicationGroupId groupId;
  private final PartitionId partition;
  private final int tableId;
  private final long schemaVersion;
  private final byte[] end;

  /** Whether a step is running or scheduled; otherwise {@link #wake} starts one. */
  private final AtomicBoolean busy = new AtomicBoolean();

  /** Whether something has happened that no step has seen. */
  private volatile boolean woken;

  private volatile BackfillPosition position;

  // Only steps use the fields below, and one step runs at a time.
  private byte[] nextKey;
  private boolean allRead;
  private boolean toldWalked;
  private long pollMillis = INDEX_POLL.initialMillis();
  private final ArrayDeque<Chunk> sent = new ArrayDeque<>();
  private final ArrayDeque<Chunk> unindexed = new ArrayDeque<>();
  private int itemsOnTheirWay;
  private long bytesOnTheirWay;

  /** Consecutive items, with the outcome of their refresh. */
  private static final class Chunk {
    final List<byte[]> keys;

    /** Of the whole part that was read, in its last chunk; 0 in the others. */
    final long itemBytes;

    volatile boolean applied;
    volatile boolean mustSendAgain;

    /** Records of its items have sequences up to this; not known before the group is asked. */
    long throughSequence = UNKNOWN;

    Chunk(List<byte[]> keys, long itemBytes) {
      this.keys = keys;
      this.itemBytes = itemBytes;
    }
  }

  BackfillWalker(
      Backfill backfill,
      PartitionInstaller groups,
      TableDescriptor table,
      int partitionIndex,
      BackfillPosition position) {
    this.backfill = backfill;
    this.groups = groups;
    this.groupId = table.partitions().get(partitionIndex).group();
    this.partition = position.partition();
    this.tableId = table.tableId();
    this.schemaVersion = table.schemaVersion();
    KeyRange range = table.range(partitionIndex);
    Bytes lastKey = position.lastKey();
    this.nextKey = lastKey == null ? range.start().array() : KeyRange.after(lastKey.array());
    this.end = range.end().array();
    this.position = position;
  }

  BackfillPosition position() {
    return position;
  }

  /** Looked up each time: another replica may lead by now. */
  private Group group() {
    return groups.group(groupId);
  }

  /** Continues soon. Any thread. */
  void wake() {
    woken = true;
    if (busy.compareAndSet(false, true)) {
      backfill.execute(this::step);
    }
  }

  private void rest() {
    busy.set(false);
    if (woken && busy.compareAndSet(false, true)) {
      backfill.execute(this::step);
    }
  }

  private void step() {
    woken = false;
    if (backfill.isCancelled()) {
      return;
    }
    takeOutcomes();
    boolean reads = !allRead && hasRoom();
    if (reads || isWaitingForIndexes()) {
      ask(reads ? PART_ITEMS_MAX : 0);
    } else {
      goOn();
    }
  }

  /** Asks the leader for more keys, unless {@code itemsMax} is 0, and how far indexes are. */
  private void ask(int itemsMax) {
    CompletableFuture<KeysPart> answer;
    try {
      answer =
          group()
              .readKeys(
                  partition, KeyRange.of(nextKey, end), itemsMax, backfill.pace().chunkBytes());
    } catch (NotLeadingException | WrongPartitionException | StoreClosedException failure) {
      answer = CompletableFuture.failedFuture(failure);
    }
    if (answer.isDone()) {
      take(answer, itemsMax);
    } else {
      CompletableFuture<KeysPart> late = answer;
      var _ = late.whenComplete((_, _) -> backfill.execute(() -> take(late, itemsMax)));
    }
  }

  private void take(CompletableFuture<KeysPart> answer, int itemsMax) {
    if (answer.isCompletedExceptionally()) {
      switch (answer.exceptionNow()) {
        case WrongPartitionException _ -> backfill.cancel(); // The table is gone.
        case NotLeadingException _, UnreachableException _, StoreClosedException _ ->
            backfill.schedule(this::step, RETRY_MILLIS);
        case RuntimeException damage -> throw damage;
        case Throwable impossible -> throw new IllegalStateException(impossible);
      }
      return;
    }
    KeysPart part = answer.resultNow();
    follow(part);
    if (itemsMax > 0) {
      send(part);
    }
    long pauseMillis = backfill.pace().pauseMillis(part.keys().size(), part.itemBytes());
    if (pauseMillis > 0) {
      backfill.schedule(this::step, pauseMillis);
    } else if (!allRead && hasRoom()) {
      backfill.execute(this::step);
    } else {
      goOn();
    }
  }

  private void goOn() {
    if (!sent.isEmpty()) {
      rest();
      return;
    }
    if (allRead && !toldWalked) {
      toldWalked = true;
      backfill.walked(groupId);
    }
    if (!unindexed.isEmpty()) {
      backfill.schedule(this::step, pollMillis);
      pollMillis = INDEX_POLL.nextMillis(pollMillis);
    } else {
      position =
          new BackfillPosition(
              backfill.purpose(), partition, position.lastKey(), position.itemsDone(), true);
      backfill.finished();
    }
  }

  private void takeOutcomes() {
    for (Chunk chunk : sent) {
      if (chunk.mustSendAgain) {
        send(chunk);
      }
    }
    for (Chunk first = sent.peek(); first != null && first.applied; first = sent.peek()) {
      sent.remove();
      unindexed.add(first);
      List<byte[]> keys = first.keys;
      position =
          new BackfillPosition(
              backfill.purpose(),
              partition,
              Bytes.wrap(keys.getLast()),
              position.itemsDone() + keys.size(),
              false);
      backfill.advanced(keys.size(), first.itemBytes);
    }
  }

  private boolean isWaitingForIndexes() {
    return !unindexed.isEmpty() && (allRead || !hasRoom());
  }

  /** Lets go of what no index waits for. All chunks in question were applied before the answer. */
  private void follow(KeysPart part) {
    for (Chunk chunk : unindexed) {
      if (chunk.throughSequence == UNKNOWN) {
        chunk.throughSequence = part.lastSequence();
      }
    }
    long indexed = backfill.fillsIndex() ? part.unindexedAfter() : Long.MAX_VALUE;
    for (Chunk first = unindexed.peek();
        first != null && first.throughSequence <= indexed;
        first = unindexed.peek()) {
      unindexed.remove();
      pollMillis = INDEX_POLL.initialMillis();
      itemsOnTheirWay -= first.keys.size();
      bytesOnTheirWay -= first.itemBytes;
    }
  }

  private boolean hasRoom() {
    return sent.stream().filter(chunk -> chunk.itemBytes > 0).count() < PARTS_SENT_MAX
        && itemsOnTheirWay < UNINDEXED_ITEMS_MAX
        && bytesOnTheirWay < UNINDEXED_BYTES_MAX;
  }

  private void send(KeysPart part) {
    List<byte[]> keys = part.keys();
    if (keys.isEmpty()) {
      Chunk chunk = new Chunk(keys, 0);
      allRead = true;
      // Changes of deleted items must have been propagated too: a complete index assumes that it
      // has everything before a change.
      chunk.throughSequence = part.lastSequence();
      unindexed.add(chunk);
      return;
    }
    nextKey = KeyRange.after(keys.getLast());
    itemsOnTheirWay += keys.size();
    bytesOnTheirWay += part.itemBytes();
    for (int from = 0; from < keys.size(); from += CHUNK_ITEMS_MAX) {
      int to = Math.min(keys.size(), from + CHUNK_ITEMS_MAX);
      Chunk chunk = new Chunk(keys.subList(from, to), to == keys.size() ? part.itemBytes() : 0);
      sent.add(chunk);
      send(chunk);
    }
  }

  private void send(Chunk chunk) {
    chunk.mustSendAgain = false;
    int queuedBytes = 0;
    for (byte[] key : chunk.keys) {
      queuedBytes += key.length + KEY_OVERHEAD_BYTES;
    }
    group()
        .submit(
            new GroupCommand.RefreshItems(
                partition,
                tableId,
                schemaVersion,
                chunk.keys,
                queuedBytes,
                outcome -> answered(chunk, outcome)));
  }

  /** Runs on the group's writer, or when another node has answered. */
  private void answered(Chunk chunk, Outcome outcome) {
    if (outcome instanceof Outcome.Applied) {
      chunk.applied = true;
      wake();
    } else if (outcome instanceof Outcome.Damaged(RuntimeException damage)) {
      backfill.stopAt(damage);
    } else {
      chunk.mustSendAgain = true;
      backfill.schedule(this::wake, RETRY_MILLIS);
    }
  }
}
