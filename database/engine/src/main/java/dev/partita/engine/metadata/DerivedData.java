package dev.partita.engine.metadata;

import dev.partita.engine.change.ChangeCapture;
import dev.partita.engine.group.PartitionSchema;
import dev.partita.engine.index.IndexDefinition;
import dev.partita.model.KeySchema;
import dev.partita.model.api.IndexStatus;
import dev.partita.model.api.StreamViewType;
import dev.partita.model.api.TimeToLiveStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What is derived from a table's items: indexes, a stream, expiry.
 *
 * @param indexes in the order of their creation, including those being created or deleted
 * @param streams the enabled one, if there is one, and those that can still be read; oldest first
 * @param timeToLive null if it was never set
 * @param backfills the positions of backfills for indexes and time to live; a partition without one
 *     has not begun
 * @param subscriptions the consumers of the partition feed
 * @param load null unless a job is filling the new table
 * @param replication null unless the table is, or was the last, member of a global table
 */
public record DerivedData(
    List<Index> indexes,
    List<StreamDescriptor> streams,
    @Nullable TimeToLive timeToLive,
    List<BackfillPosition> backfills,
    List<Subscription> subscriptions,
    @Nullable TableLoad load,
    @Nullable ReplicationRecord replication) {
  /** Nothing is derived from the items. */
  public static final DerivedData NONE = new DerivedData(List.of(), List.of(), null);

  /** Without backfills. */
  public DerivedData(
      List<Index> indexes, List<StreamDescriptor> streams, @Nullable TimeToLive timeToLive) {
    this(indexes, streams, timeToLive, List.of());
  }

  /** Without subscriptions and load. */
  public DerivedData(
      List<Index> indexes,
      List<StreamDescriptor> streams,
      @Nullable TimeToLive timeToLive,
      List<BackfillPosition> backfills) {
    this(indexes, streams, timeToLive, backfills, List.of(), null);
  }

  /** Of a table that never had replicas. */
  public DerivedData(
      List<Index> indexes,
      List<StreamDescriptor> streams,
      @Nullable TimeToLive timeToLive,
      List<BackfillPosition> backfills,
      List<Subscription> subscriptions,
      @Nullable TableLoad load) {
    this(indexes, streams, timeToLive, backfills, subscriptions, load, null);
  }

  /** A copy with another replication record. Without other members, their subscriptions end. */
  public DerivedData withReplication(@Nullable ReplicationRecord other) {
    List<Subscription> kept =
        other != null && other.isReplicated()
            ? subscriptions
            : subscriptions.stream()
                .filter(each -> !each.kind().equals(ReplicationRecord.SUBSCRIPTION_KIND))
                .toList();
    return new DerivedData(indexes, streams, timeToLive, backfills, kept, load, other);
  }

  /** Whether the table stays CREATING until a job or another replica has filled it. */
  public boolean isFilling() {
    return load != null || (replication != null && replication.filling());
  }

  /** The subscription with this id; null if there is none. */
  public @Nullable Subscription subscription(String id) {
    return subscriptions.stream().filter(each -> each.id().equals(id)).findAny().orElse(null);
  }

  /** A copy with other subscriptions. */
  public DerivedData withSubscriptions(List<Subscription> others) {
    return new DerivedData(
        indexes, streams, timeToLive, backfills, List.copyOf(others), load, replication);
  }

  /** A copy with another load, or none. */
  public DerivedData withLoad(@Nullable TableLoad other) {
    return new DerivedData(
        indexes, streams, timeToLive, backfills, subscriptions, other, replication);
  }

  /** How the rows of all indexes are made, in the order of the indexes. */
  public List<IndexDefinition> indexDefinitions() {
    if (indexes.isEmpty()) {
      return List.of();
    }
    List<IndexDefinition> definitions = new ArrayList<>(indexes.size());
    for (Index index : indexes) {
      definitions.add(index.definition());
    }
    return definitions;
  }

  /** The index of this name; null if there is none. */
  public @Nullable Index index(String name) {
    for (Index index : indexes) {
      if (index.name().equals(name)) {
        return index;
      }
    }
    return null;
  }

  /** The indexes that have partitions of their own. */
  public List<PropagatedIndex> propagatedIndexes() {
    List<PropagatedIndex> propagated = new ArrayList<>(indexes.size());
    for (Index index : indexes) {
      if (index instanceof PropagatedIndex own) {
        propagated.add(own);
      }
    }
    return propagated;
  }

  /** The index that has partitions of its own and this number; null if there is none (any more). */
  public @Nullable PropagatedIndex propagatedIndex(int number) {
    for (PropagatedIndex index : propagatedIndexes()) {
      if (index.number() == number) {
        return index;
      }
    }
    return null;
  }

  /** The stream that is enabled; null if none is. */
  public @Nullable StreamDescriptor enabledStream() {
    return streams.isEmpty() || !streams.getLast().isEnabled() ? null : streams.getLast();
  }

  /** The newest stream, enabled or not; null if there never was one. */
  public @Nullable StreamDescriptor latestStream() {
    return streams.isEmpty() ? null : streams.getLast();
  }

  /** What the writers of the table's partitions must do. */
  public PartitionSchema partitionSchema(KeySchema key) {
    PartitionSchema schema = regionalSchema(key);
    return replication != null && replication.isReplicated()
        ? schema.withMember(replication.ownNumber())
        : schema;
  }

  private PartitionSchema regionalSchema(KeySchema key) {
    StreamDescriptor stream = enabledStream();
    StreamViewType view = stream == null ? StreamViewType.KEYS_ONLY : stream.viewType();
    List<Integer> numbers =
        propagatedIndexes().stream()
            .filter(PropagatedIndex::followsChanges)
            .map(PropagatedIndex::number)
            .toList();
    boolean indexed = !numbers.isEmpty();
    boolean oldImages =
        switch (view) {
          case OLD_IMAGE, NEW_AND_OLD_IMAGES -> true;
          case NEW_IMAGE, KEYS_ONLY -> indexed;
        };
    boolean newImages =
        switch (view) {
          case NEW_IMAGE, NEW_AND_OLD_IMAGES -> true;
          case OLD_IMAGE, KEYS_ONLY -> indexed;
        };
    return new PartitionSchema(
        key,
        indexes.stream().filter(LocalIndex.class::isInstance).map(Index::definition).toList(),
        new ChangeCapture(
            indexed,
            stream == null ? 0 : stream.streamId(),
            oldImages || subscriptions.stream().anyMatch(Subscription::oldImages),
            newImages || !subscriptions.isEmpty(),
            numbers,
            subscriptions.stream().map(Subscription::id).toList()),
        timeToLive != null && timeToLive.marksItems() ? timeToLive.attribute() : null);
  }

  /** A copy with other indexes, without the backfill positions of those that were removed. */
  public DerivedData withIndexes(List<Index> newIndexes) {
    DerivedData changed =
        new DerivedData(
            List.copyOf(newIndexes),
            streams,
            timeToLive,
            backfills,
            subscriptions,
            load,
            replication);
    return changed.withBackfills(
        backfills.stream()
            .filter(position -> {
              PropagatedIndex index = changed.propagatedIndex(position.purpose());
              return position.purpose() == BackfillPosition.TIME_TO_LIVE
                  || (index != null && index.backfilling());
            })
            .toList());
  }

  /** A copy in which {@code changed} replaces the index of the same name. */
  public DerivedData withIndex(Index changed) {
    return withIndexes(
        indexes.stream()
            .map(index -> index.name().equals(changed.name()) ? changed : index)
            .toList());
  }

  /**
   * A copy in which each index that has partitions of its own is changed.
   *
   * @param change returns null to remove an index
   */
  public DerivedData withPropagated(Function<PropagatedIndex, @Nullable PropagatedIndex> change) {
    List<Index> changed = new ArrayList<>(indexes.size());
    for (Index index : indexes) {
      Index next = index instanceof PropagatedIndex own ? change.apply(own) : index;
      if (next != null) {
        changed.add(next);
      }
    }
    return withIndexes(changed);
  }

  /** A copy with other streams. */
  public DerivedData withStreams(List<StreamDescriptor> newStreams) {
    return new DerivedData(
        indexes, List.copyOf(newStreams), timeToLive, backfills, subscriptions, load, replication);
  }

  /** A copy with another time to live, without the positions of the backfill that marked items. */
  public DerivedData withTimeToLive(@Nullable TimeToLive newTimeToLive) {
    return new DerivedData(
            indexes, streams, newTimeToLive, backfills, subscriptions, load, replication)
        .withBackfills(
            backfills.stream()
                .filter(position -> position.purpose() != BackfillPosition.TIME_TO_LIVE)
                .toList());
  }

  /** A copy with other backfill positions. */
  public DerivedData withBackfills(List<BackfillPosition> positions) {
    return new DerivedData(
        indexes, streams, timeToLive, List.copyOf(positions), subscriptions, load, replication);
  }

  /** A copy with new positions of one backfill. */
  public DerivedData withBackfill(int purpose, List<BackfillPosition> positions) {
    List<BackfillPosition> all = new ArrayList<>(positions);
    for (BackfillPosition position : backfills) {
      if (position.purpose() != purpose) {
        all.add(position);
      }
    }
    return withBackfills(all);
  }

  /**
   * A copy for when the groups know of the change: the backfill of new indexes begins, and deleted
   * indexes are gone.
   */
  public DerivedData settled() {
    return withPropagated(index ->
        switch (index.status()) {
          case CREATING -> index.withStatus(IndexStatus.CREATING, true);
          case UPDATING -> index.withStatus(IndexStatus.ACTIVE, false);
          case ACTIVE -> index;
          case DELETING -> null;
        });
  }

  /** A copy from which all derived data is rebuilt, for indexes including their partitions. */
  public DerivedData toMakeAgain() {
    TimeToLive marksAgain =
        timeToLive != null && timeToLive.status() == TimeToLiveStatus.ENABLED
            ? timeToLive.withStatus(TimeToLiveStatus.ENABLING)
            : timeToLive;
    return withPropagated(index ->
            switch (index.status()) {
              case DELETING -> index;
              case CREATING, ACTIVE, UPDATING -> index.withStatus(IndexStatus.CREATING, false);
            })
        .withTimeToLive(marksAgain)
        .withBackfills(List.of());
  }
}
