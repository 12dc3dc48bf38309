package dev.partita.engine.stream;

import dev.partita.base.Agenda;
import dev.partita.base.ShiftableClock;
import dev.partita.engine.change.ChangeLogState;
import dev.partita.engine.change.StreamShard;
import dev.partita.engine.group.GroupCommand;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.PartitionDescriptor;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.task.Task;
import dev.partita.engine.task.TaskContext;
import dev.partita.storage.DamagedFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the change logs of one group's partitions short while it leads: trims what indexes and
 * streams no longer need, and replaces shards that are old enough by a child.
 *
 * <p>Works in rounds. A round looks at the partitions that have changed since the last one and at
 * those for which a time has come, such as the end of their oldest record; now and then, and when
 * the service clock was set back, it looks at every partition. A round is made of steps with little
 * work each: a step ends when it has looked at some partitions or has commands to submit, and the
 * next begins when they are answered. So the group never has more than a few of its commands
 * waiting.
 */
final class GroupUpkeep implements Task {
  private static final Logger LOGGER = LoggerFactory.getLogger(GroupUpkeep.class);
  private static final int LOOKS_PER_STEP_MAX = 200;
  private static final int COMMANDS_PER_STEP_MAX = 4;

  /** A safety net: bounds the delay if a partition was missed. */
  private static final long LOOK_AT_ALL_MILLIS = 600_000;

  private final TableCatalog catalog;
  private final ReplicationGroup group;
  private final ShiftableClock serviceClock;
  private final TaskContext context;
  private final UpkeepSettings settings;
  private final StreamRetention retention;
  private final UnconfirmedChanges unconfirmed;

  /** Contains {@link #unconfirmed} until this task ends. */
  private final Set<UnconfirmedChanges> published;

  /**
   * When to look at which partition, by the service clock. Used by the steps only, like all fields
   * below.
   */
  private final Agenda<PartitionId> agenda = new Agenda<>();

  /** What is known of the partitions on the agenda. */
  private final Map<PartitionId, PartitionUpkeep> partitions = new HashMap<>();

  /** When the round began, by the service clock. */
  private long roundAt = Long.MIN_VALUE;

  private long lookAtAllAt = Long.MIN_VALUE;
  private boolean roundIsOver = true;

  GroupUpkeep(
      TableCatalog catalog,
      ReplicationGroup group,
      ShiftableClock serviceClock,
      TaskContext context,
      UpkeepSettings settings,
      StreamRetention retention,
      Set<UnconfirmedChanges> published) {
    this.catalog = catalog;
    this.group = group;
    this.serviceClock = serviceClock;
    this.context = context;
    this.settings = settings;
    this.retention = retention;
    this.unconfirmed = new UnconfirmedChanges(group);
    this.published = published;
    published.add(unconfirmed);
  }

  @Override
  public void end() {
    published.remove(unconfirmed);
  }

  @Override
  public long step() {
    if (roundIsOver) {
      beginRound();
    }
    List<Function<Consumer<Outcome>, GroupCommand>> commands = new ArrayList<>();
    for (int looks = 0;
        !roundIsOver && looks < LOOKS_PER_STEP_MAX && commands.size() < COMMANDS_PER_STEP_MAX;
        looks++) {
      PartitionId partition = agenda.takeDue(roundAt);
      if (partition == null) {
        roundIsOver = true;
      } else {
        decideUnlessDamaged(partition, commands);
      }
    }
    return commands.isEmpty() ? pauseMillis() : context.await(submit(commands), _ -> pauseMillis());
  }

  private void beginRound() {
    long now = serviceClock.expiryMillis();
    boolean isSetBack = now < roundAt;
    roundIsOver = false;
    roundAt = now;
    if (isSetBack) {
      partitions.clear();
    }
    if (isSetBack || now >= lookAtAllAt) {
      lookAtAllAt = now + LOOK_AT_ALL_MILLIS;
      agenda.clear();
      for (PartitionDescriptor partition : group.partitions()) {
        agenda.put(partition.id(), now);
      }
    }
    for (PartitionId partition : unconfirmed.partitions()) {
      agenda.put(partition, now);
    }
    for (PartitionId partition : group.takeChanged()) {
      agenda.put(partition, now);
    }
  }

  private void decideUnlessDamaged(
      PartitionId id, List<Function<Consumer<Outcome>, GroupCommand>> commands) {
    try {
      decide(id, commands);
    } catch (DamagedFileException damage) {
      // This log is not trimmed; the others are.
    }
  }

  private void decide(PartitionId id, List<Function<Consumer<Outcome>, GroupCommand>> commands) {
    PartitionDescriptor partition = group.descriptor(id);
    TableDescriptor table = partition == null ? null : catalog.find(partition.tableId());
    if (partition == null || table == null) {
      partitions.remove(id); // It is gone, or belongs to an index.
      unconfirmed.remove(id);
      return;
    }
    unconfirmed.update(partition, serviceClock.wallMillis() - serviceClock.aheadMillis());
    int tableId = table.tableId();
    long now = serviceClock.expiryMillis();
    long rollAt = endOfShard(partition);
    if (rollAt <= now) {
      commands.add(callback -> new GroupCommand.RollShard(id, tableId, callback));
    }
    PartitionUpkeep upkeep =
        partitions.computeIfAbsent(
            id, _ -> new PartitionUpkeep(retention, settings.feedBytesMax(), now));
    PartitionUpkeep.@Nullable Advance advance =
        upkeep.decide(group, partition, table.derived().streams(), now);
    if (advance != null) {
      commands.add(callback ->
          new GroupCommand.AdvanceChangeLog(
              id,
              tableId,
              advance.indexedThrough(),
              advance.trimThrough(),
              advance.forgottenBefore(),
              callback));
    }
    long dueAt = Math.min(rollAt, upkeep.dueAt());
    if (dueAt == Agenda.NEVER) {
      partitions.remove(id);
    } else {
      // Work that is still due, such as after a command that may fail, waits for the next round.
      agenda.put(id, Math.max(dueAt, roundAt + 1));
    }
  }

  /** When the open shard of a partition is old enough, by the service clock. */
  private long endOfShard(PartitionDescriptor partition) {
    long streamId = partition.schema().changes().streamId();
    ChangeLogState log = streamId == 0 ? null : group.changeLog(partition.id());
    StreamShard open = log == null ? null : log.openShard(streamId);
    return open == null
        ? Agenda.NEVER
        : serviceClock.translate(open.opened()) + settings.shardLifetime().toMillis();
  }

  /** Submits the commands of a step; completes with the last outcome when all are answered. */
  private CompletableFuture<Outcome> submit(
      List<Function<Consumer<Outcome>, GroupCommand>> commands) {
    CompletableFuture<Outcome> answered = new CompletableFuture<>();
    AtomicInteger waiting = new AtomicInteger(commands.size());
    for (Function<Consumer<Outcome>, GroupCommand> command : commands) {
      group.submit(
          command.apply(outcome -> {
            logUnlessApplied(outcome);
            if (waiting.decrementAndGet() == 0) {
              answered.complete(outcome);
            }
          }));
    }
    return answered;
  }

  /** What failed now is decided again in the next round. */
  private static void logUnlessApplied(Outcome outcome) {
    if (!(outcome instanceof Outcome.Applied)) {
      LOGGER.debug("change log maintenance deferred: {}", outcome);
    }
  }

  private long pauseMillis() {
    return roundIsOver ? settings.pollInterval().toMillis() : 0;
  }
}
