package dev.partita.monitoring.scaling;

import dev.partita.engine.capacity.Throttle.Access;
import dev.partita.engine.metadata.GlobalIndex;
import dev.partita.engine.metadata.Index;
import dev.partita.engine.metadata.Member;
import dev.partita.engine.metadata.ReplicationRecord;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.table.ReplicaDescriptions;
import dev.partita.engine.operation.table.schema.ReplicaRules;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.Operation;
import dev.partita.model.member.Slot;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import dev.partita.monitoring.scaling.ScalingSettings.Change;
import dev.partita.monitoring.wire.ServiceException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * DescribeTableReplicaAutoScaling and UpdateTableReplicaAutoScaling. Unlike on AWS, a table without
 * replicas counts as a global table with one.
 */
public final class TableReplicaAutoScaling {
  private static final Logger LOGGER = LoggerFactory.getLogger(TableReplicaAutoScaling.class);

  private final TableCatalog catalog;
  private final ServerIdentity identity;
  private final Supplier<ScalingSettings> settings;
  private final @Nullable Supplier<ReplicaScaling> replicas;

  /**
   * The operations.
   *
   * @param service makes what carries them out, when the first request comes
   */
  public TableReplicaAutoScaling(
      TableCatalog catalog, ServerIdentity identity, Supplier<ScalingService> service) {
    this(catalog, identity, service, null);
  }

  /** The operations, for global tables too. */
  public TableReplicaAutoScaling(
      TableCatalog catalog,
      ServerIdentity identity,
      Supplier<ScalingService> service,
      @Nullable Supplier<ReplicaScaling> replicas) {
    this.replicas = replicas;
    this.catalog = catalog;
    this.identity = identity;
    this.settings = () -> service.get().settings();
  }

  /** Both operations. */
  public List<Operation<?>> operations() {
    return List.of(
        new Waiting<>(
            "DescribeTableReplicaAutoScaling",
            slots -> slots.tableName("TableName")::require,
            name -> describe(find(name))),
        new Waiting<>("UpdateTableReplicaAutoScaling", Request::bind, this::update));
  }

  /** An operation on a thread of its own, which may wait. */
  private record Waiting<R>(
      String name, Function<Slots, StructureBinding<R>> binding, Function<R, AnswerMembers> answer)
      implements Operation<R> {

    @Override
    public StructureBinding<R> bind(Slots slots) {
      return binding.apply(slots);
    }

    @Override
    public void execute(R request, ApiCallback callback) {
      Thread.startVirtualThread(() -> {
        AnswerMembers members;
        try {
          members = answer.apply(request);
        } catch (ApiException refused) {
          callback.failed(refused.error());
          return;
        } catch (ServiceException refused) {
          ErrorType type =
              refused.isServerFault() ? ErrorType.INTERNAL_SERVER_ERROR : ErrorType.VALIDATION;
          callback.failed(new ApiError(type, String.valueOf(refused.getMessage())));
          return;
        } catch (RuntimeException failed) {
          LOGGER.warn("{} failed: {}", name, failed.toString());
          callback.failed(new ApiError(ErrorType.INTERNAL_SERVER_ERROR, "Internal server error"));
          return;
        }
        callback.completed(members);
      });
    }
  }

  /**
   * An UpdateTableReplicaAutoScaling request.
   *
   * @param indexWrites by the name of the global index
   */
  private record Request(
      String table, @Nullable Change writes, List<OfIndex> indexWrites, List<OfReplica> replicas) {

    static StructureBinding<Request> bind(Slots slots) {
      Slot<String> table = slots.tableName("TableName");
      Slot<Change> writes =
          slots.structure("ProvisionedWriteCapacityAutoScalingUpdate", Change::bind);
      Slot<List<OfIndex>> indexes =
          slots.list(
              "GlobalSecondaryIndexUpdates",
              inner -> OfIndex.bind(inner, "ProvisionedWriteCapacityAutoScalingUpdate"));
      Slot<List<OfReplica>> replicas = slots.list("ReplicaUpdates", OfReplica::bind);
      return input ->
          new Request(
              table.require(input),
              writes.get(input),
              orNone(indexes.get(input)),
              orNone(replicas.get(input)));
    }
  }

  private static <T> List<T> orNone(@Nullable List<T> list) {
    return list == null ? List.of() : list;
  }

  /** What is wanted for a global index. */
  private record OfIndex(@Nullable String name, @Nullable Change change) {
    static StructureBinding<OfIndex> bind(Slots slots, String member) {
      Slot<String> name = slots.string("IndexName");
      Slot<Change> change = slots.structure(member, Change::bind);
      return input -> new OfIndex(name.get(input), change.get(input));
    }
  }

  /** What is wanted for a region. */
  private record OfReplica(String region, List<OfIndex> indexReads, @Nullable Change reads) {
    static StructureBinding<OfReplica> bind(Slots slots) {
      Slot<String> region = slots.string("RegionName");
      Slot<List<OfIndex>> indexes =
          slots.list(
              "ReplicaGlobalSecondaryIndexUpdates",
              inner -> OfIndex.bind(inner, "ProvisionedReadCapacityAutoScalingUpdate"));
      Slot<Change> reads =
          slots.structure("ReplicaProvisionedReadCapacityAutoScalingUpdate", Change::bind);
      return input ->
          new OfReplica(region.require(input), orNone(indexes.get(input)), reads.get(input));
    }
  }

  private TableDescriptor find(String name) {
    TableDescriptor table = catalog.find(name);
    if (table == null) {
      throw new ApiException(
          new ApiError(
              ErrorType.RESOURCE_NOT_FOUND,
              "Global table with name: '" + name + "' does not exist."));
    }
    return table;
  }

  private AnswerMembers update(Request request) {
    TableDescriptor table = find(request.table);
    Map<ScalableResource, Change> writes = new LinkedHashMap<>();
    add(writes, table, null, Access.WRITE, request.writes);
    request.indexWrites.forEach(
        index -> add(writes, table, index.name, Access.WRITE, index.change));
    Map<String, Map<ScalableResource, Change>> byRegion = new LinkedHashMap<>();
    statuses(table).keySet().forEach(region -> byRegion.put(region, new LinkedHashMap<>(writes)));
    for (OfReplica replica : request.replicas) {
      Map<ScalableResource, Change> changes = byRegion.get(replica.region);
      if (changes == null) {
        throw ApiException.validation(
            "Table " + table.name() + " has no replica in region " + replica.region);
      }
      add(changes, table, null, Access.READ, replica.reads);
      replica.indexReads.forEach(
          index -> add(changes, table, index.name, Access.READ, index.change));
    }
    ReplicationRecord record = table.replication();
    if (record == null || replicas == null) {
      Map<ScalableResource, Change> changes =
          Objects.requireNonNull(byRegion.get(identity.region()));
      ScalingSettings present = settings.get();
      changes.forEach(present::check);
      changes.forEach(present::change);
      return describe(table);
    }
    if (!record.global().isAtRest()) {
      throw ReplicaRules.inUse();
    }
    ReplicaScaling scaling = replicas.get();
    Map<String, Map<ScalableResource, Change>> before = new HashMap<>();
    byRegion.forEach((region, changes) ->
        before.put(region, scaling.ask(table, region, ReplicaScaling.Action.CHECK, changes)));
    byRegion.forEach(
        (region, changes) -> scaling.ask(table, region, ReplicaScaling.Action.CHANGE, changes));
    // As on AWS, the response shows the settings before the change.
    return describe(table, region -> Objects.requireNonNull(before.get(region))::get);
  }

  /** The ReplicaStatus of each region. */
  private Map<String, String> statuses(TableDescriptor table) {
    ReplicationRecord record = table.replication();
    if (record == null || replicas == null) {
      return Map.of(identity.region(), "ACTIVE");
    }
    Map<String, String> statuses = new LinkedHashMap<>();
    record
        .global()
        .members()
        .forEach(each -> statuses.put(each.region(), ReplicaDescriptions.status(each)));
    return statuses;
  }

  private static void add(
      Map<ScalableResource, Change> changes,
      TableDescriptor table,
      @Nullable String index,
      Access access,
      @Nullable Change change) {
    if (index != null && !(table.index(index) instanceof GlobalIndex)) {
      throw ApiException.validation(
          ("Failed to update settings for global table with name: ‘%s’ because the global secondary"
                  + " indexes with names: ‘[%s]’ do not exist.")
              .formatted(table.name(), index));
    }
    if (change != null) {
      changes.put(ScalableResource.of(table.name(), index, access), change);
    }
  }

  /** The settings in one region. */
  @FunctionalInterface
  private interface OfRegion {
    @Nullable Change find(ScalableResource resource);
  }

  private AnswerMembers describe(TableDescriptor table) {
    ReplicationRecord record = table.replication();
    if (record == null || replicas == null) {
      return describe(table, _ -> settings.get()::present);
    }
    ReplicaScaling scaling = replicas.get();
    return describe(
        table,
        region -> {
          Member member = record.global().member(region);
          if (member == null || member.isJoining() || member.status() == Member.Status.DELETING) {
            return _ -> null;
          }
          return scaling.ask(table, region, ReplicaScaling.Action.DESCRIBE, Map.of())::get;
        });
  }

  private AnswerMembers describe(TableDescriptor table, Function<String, OfRegion> regions) {
    List<AnswerMembers> all = new ArrayList<>();
    statuses(table)
        .forEach((region, status) ->
            all.add(replica(table, region, regions.apply(region)).add("ReplicaStatus", status)));
    return new AnswerMembers()
        .add(
            "TableAutoScalingDescription",
            new AnswerMembers()
                .add("TableName", table.name())
                .add("TableStatus", ReplicaDescriptions.status(table))
                .addStructures("Replicas", all));
  }

  private static AnswerMembers replica(TableDescriptor table, String region, OfRegion present) {
    List<AnswerMembers> indexes = new ArrayList<>();
    for (Index any : table.indexes()) {
      if (any instanceof GlobalIndex index) {
        indexes.add(
            new AnswerMembers()
                .add("IndexName", index.name())
                .add("IndexStatus", index.status())
                .add(
                    "ProvisionedReadCapacityAutoScalingSettings",
                    setting(present, table, index.name(), Access.READ))
                .add(
                    "ProvisionedWriteCapacityAutoScalingSettings",
                    setting(present, table, index.name(), Access.WRITE)));
      }
    }
    return new AnswerMembers()
        .add("RegionName", region)
        .addStructures("GlobalSecondaryIndexes", indexes)
        .add(
            "ReplicaProvisionedReadCapacityAutoScalingSettings",
            setting(present, table, null, Access.READ))
        .add(
            "ReplicaProvisionedWriteCapacityAutoScalingSettings",
            setting(present, table, null, Access.WRITE));
  }

  private static AnswerMembers setting(
      OfRegion present, TableDescriptor table, @Nullable String index, Access access) {
    return ScalingSettings.describe(present.find(ScalableResource.of(table.name(), index, access)));
  }
}
