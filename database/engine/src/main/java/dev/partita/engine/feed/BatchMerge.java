package dev.partita.engine.feed;

import dev.partita.base.Clock;
import dev.partita.engine.change.VersionedWrite;
import dev.partita.engine.group.GroupCommand.MergeItems;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionPlacement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Merges one batch of writes in rounds. A round sends one command to each group, so the writes of
 * an item stay in order.
 */
final class BatchMerge {
  private static final int COMMAND_BYTES_MAX = 256 << 10;
  private static final long RETRY_MILLIS = 10;
  private static final long PATIENCE_NANOS = 5_000_000_000L;

  private final TableFeed feed;
  private final boolean isMetered;
  private final @Nullable String subscription;
  private final List<VersionedWrite> held = new ArrayList<>();
  private int applied;
  private int lost;
  private int duplicates;

  /** The outcome of a write of the last round that must be retried; null if none must. */
  private @Nullable Outcome obstacle;

  private static final class Command {
    final List<MergeItems.Write> writes = new ArrayList<>();
    final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    int bytes;
  }

  BatchMerge(TableFeed feed, boolean isMetered, @Nullable String subscription) {
    this.feed = feed;
    this.isMetered = isMetered;
    this.subscription = subscription;
  }

  MergeReport run(List<VersionedWrite> writes) throws IOException {
    long deadline = Clock.SYSTEM.monotonicNanos() + PATIENCE_NANOS;
    List<VersionedWrite> pending = writes;
    while (!pending.isEmpty()) {
      pending = round(pending);
      if (obstacle != null) {
        if (Clock.SYSTEM.monotonicNanos() - deadline > 0) {
          throw new IOException("table " + feed.table().name() + " rejects writes: " + obstacle);
        }
        Blocking.pause(RETRY_MILLIS);
      }
    }
    return new MergeReport(applied, lost, duplicates, List.copyOf(held));
  }

  /** Returns the writes that are left. */
  private List<VersionedWrite> round(List<VersionedWrite> pending) throws IOException {
    PartitionMap map = feed.table().partitionMap();
    Map<ReplicationGroupId, Command> commands = new LinkedHashMap<>();
    List<VersionedWrite> unsent = new ArrayList<>();
    for (VersionedWrite write : pending) {
      PartitionPlacement place =
          map.placement(VersionedWrite.storageKey(map.tableId(), write.key()));
      Command command = commands.computeIfAbsent(place.group(), _ -> new Command());
      if (command.bytes < COMMAND_BYTES_MAX) {
        command.writes.add(new MergeItems.Write(place.partition(), write));
        command.bytes += write.bytes();
      } else {
        unsent.add(write);
      }
    }
    commands.forEach((group, command) ->
        feed.groups()
            .find(group)
            .submit(
                new MergeItems(
                    map.tableId(),
                    command.writes,
                    isMetered,
                    subscription,
                    command.bytes,
                    command.outcome::complete)));
    obstacle = null;
    List<VersionedWrite> left = new ArrayList<>();
    for (Command command : commands.values()) {
      Outcome whole = Blocking.await(() -> command.outcome);
      for (int index = 0; index < command.writes.size(); index++) {
        VersionedWrite write = command.writes.get(index).write();
        Outcome outcome =
            whole instanceof Outcome.ItemsApplied(var items) ? items.get(index) : whole;
        if (!count(write, outcome)) {
          obstacle = outcome;
          left.add(write);
        }
      }
    }
    left.addAll(unsent);
    return left;
  }

  /** Returns whether the outcome is final. */
  private boolean count(VersionedWrite write, Outcome outcome) throws IOException {
    if (outcome instanceof Outcome.Damaged(RuntimeException damage)) {
      throw new IOException(damage.getMessage(), damage);
    }
    if (outcome instanceof Outcome.StaleSchema) {
      throw new IOException("table " + feed.table().name() + " is not a replica of the sender");
    }
    if (!(outcome instanceof Outcome.Merged(var result))) {
      return false;
    }
    switch (result) {
      case APPLIED -> applied++;
      case LOST -> lost++;
      case DUPLICATE -> duplicates++;
      case HELD -> held.add(write);
    }
    return true;
  }
}
