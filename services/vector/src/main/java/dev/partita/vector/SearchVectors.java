package dev.partita.vector;

import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.capacity.Throttle;
import dev.partita.engine.capacity.VectorUse;
import dev.partita.engine.group.Group;
import dev.partita.engine.group.Groups;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.index.VectorSchema;
import dev.partita.engine.item.ItemKeys;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.VectorIndex;
import dev.partita.engine.operation.ConsumedCapacities;
import dev.partita.engine.operation.ReadRunner;
import dev.partita.engine.operation.ServingTables;
import dev.partita.engine.router.ReadFlow;
import dev.partita.engine.router.RequestRouter;
import dev.partita.model.AttributeValue;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.api.DistanceFunction;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.Operation;
import dev.partita.model.api.ResponseMemory;
import dev.partita.model.expression.ExpressionCompiler;
import dev.partita.model.member.Slots;
import dev.partita.model.member.StructureBinding;
import dev.partita.storage.format.ItemKeyFormat;
import dev.partita.storage.format.KeyRange;
import dev.partita.vector.row.SearchPlan;
import dev.partita.vector.search.ReplicaSearch;
import dev.partita.vector.search.SearchFormat;
import dev.partita.vector.search.SearchResult;
import dev.partita.vector.search.SearchResult.Match;
import dev.partita.vector.search.VectorQuery;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** SearchVectors. Asks each group that holds a part of the index, and merges their matches. */
final class SearchVectors implements Operation<SearchRequest.Members> {
  private static final int EXPRESSION_TEXTS_MAX = 1_000;

  /** What AWS charges for each result beyond its attributes. */
  private static final int RESULT_BYTES = 65;

  private final RequestRouter router;
  private final Groups groups;
  private final ReadRunner reads;
  private final ReplicaSearch replicas;
  private final Capacities capacities;
  private final ExpressionCompiler compiler = new ExpressionCompiler(EXPRESSION_TEXTS_MAX);

  SearchVectors(
      RequestRouter router,
      Groups groups,
      ReadRunner reads,
      ReplicaSearch replicas,
      Capacities capacities) {
    this.router = router;
    this.groups = groups;
    this.reads = reads;
    this.replicas = replicas;
    this.capacities = capacities;
  }

  @Override
  public String name() {
    return "SearchVectors";
  }

  @Override
  public boolean readsItems() {
    return true;
  }

  @Override
  public StructureBinding<SearchRequest.Members> bind(Slots slots) {
    return SearchRequest.bind(slots);
  }

  @Override
  public void execute(SearchRequest.Members sent, ApiCallback callback) {
    SearchRequest request = SearchRequest.of(sent, compiler);
    TableDescriptor table = ServingTables.find(router, request.tableName());

    // As scans, searches leave a processor to short requests.
    reads.run(
        ReadFlow.scan(table),
        callback,
        _ -> search(request, index(router.latest(table), request.indexName()), callback));
  }

  private static VectorIndex index(TableDescriptor table, String name) {
    if (table.index(name) instanceof VectorIndex index) {
      if (index.servesReads()) {
        return index;
      }
      if (index.backfilling()) {
        throw ApiException.validation("Cannot search backfilling vector index: " + name);
      }
    }
    throw ApiException.validation("The table does not have the specified index: " + name);
  }

  private CompletableFuture<ApiResponse> search(
      SearchRequest request, VectorIndex index, ApiCallback callback) {
    ResponseMemory memory = new ResponseMemory(callback::reserve);
    List<CompletableFuture<SearchResult>> results = new ArrayList<>();
    List<Runnable> local = new ArrayList<>();
    queries(request, index)
        .forEach((id, query) -> {
          Group group = groups.near(id);
          if (group instanceof ReplicationGroup here) {
            local.add(() -> results.add(searchHere(here, query, memory)));
          } else {
            results.add(ask(group, query));
          }
        });
    local.forEach(Runnable::run); // While the other nodes work.
    return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new))
        .thenApply(_ ->
            response(
                request,
                index,
                results.stream().map(CompletableFuture::resultNow).toList(),
                callback));
  }

  /** The leader's graph may be complete while that of a new replica is not. */
  private CompletableFuture<SearchResult> searchHere(
      ReplicationGroup here, VectorQuery query, ResponseMemory memory) {
    SearchResult result = replicas.search(here, query, memory);
    Group leader = result == SearchResult.Refusal.BUILDING ? groups.find(here.id()) : here;
    return leader instanceof ReplicationGroup
        ? CompletableFuture.completedFuture(result)
        : ask(leader, query);
  }

  private static CompletableFuture<SearchResult> ask(Group group, VectorQuery query) {
    return group
        .search(query.index().number(), SearchFormat.encode(query))
        .thenApply(SearchFormat::result);
  }

  private static Map<ReplicationGroupId, VectorQuery> queries(
      SearchRequest request, VectorIndex index) {
    VectorSchema schema = index.schema();
    if (request.vector().length != schema.dimensions()) {
      throw ApiException.validation(
          "Input search vector dimension %d does not match vector index dimension %d"
              .formatted(request.vector().length, schema.dimensions()));
    }
    SearchPlan plan = SearchPlan.of(request.condition(), schema);
    byte[] scope = plan.scope() == null ? null : scope(index, plan.scope());
    KeyRange keys =
        scope == null
            ? KeyRange.of(
                ItemKeyFormat.hashBoundary(index.number(), 0),
                ItemKeyFormat.tableEnd(index.number()))
            : KeyRange.of(scope, KeyRange.prefixEnd(scope));
    PartitionMap map = index.partitionMap();
    Map<ReplicationGroupId, List<VectorQuery.Part>> parts = new LinkedHashMap<>();
    for (int place = map.firstIndexOf(keys); place <= map.lastIndexOf(keys); place++) {
      PartitionPlacement placement = map.partitions().get(place);
      parts
          .computeIfAbsent(placement.group(), _ -> new ArrayList<>())
          .add(new VectorQuery.Part(placement.partition(), map.range(place).intersection(keys)));
    }
    Map<ReplicationGroupId, VectorQuery> queries = new LinkedHashMap<>();
    parts.forEach((group, ofGroup) ->
        queries.put(
            group,
            new VectorQuery(
                index.definition(),
                ofGroup,
                scope,
                plan.filter(),
                request.vector(),
                request.topK(),
                request.projection())));
    return queries;
  }

  private static byte[] scope(VectorIndex index, AttributeValue value) {
    var _ = ItemKeys.encode(index.key().partitionKey(), value); // Refuses an empty or long value.
    return index.rowPrefix(index.number(), List.of(value));
  }

  private ApiResponse response(
      SearchRequest request, VectorIndex index, List<SearchResult> results, ApiCallback callback) {
    List<Match> all = new ArrayList<>();
    for (SearchResult result : results) {
      switch (result) {
        case SearchResult.Matches(List<Match> matches) -> all.addAll(matches);
        case SearchResult.Refusal refusal -> throw error(refusal, index);
      }
    }
    Comparator<Match> ascending = Comparator.comparingDouble(Match::score);
    all.sort(
        index.schema().distance() == DistanceFunction.DOT_PRODUCT
            ? ascending.reversed()
            : ascending);
    List<AnswerMembers> found = new ArrayList<>();
    long itemBytes = 0;
    double bytes = VectorQuery.baseBytes(request.vector().length);
    for (Match match : all.subList(0, Math.min(all.size(), request.topK()))) {
      // AWS adds up in doubles, and limits the result to the range of a float.
      double score = Math.clamp(match.score(), -Float.MAX_VALUE, Float.MAX_VALUE);
      found.add(
          new AnswerMembers()
              .addItem("Item", match.item(), index.schema().attribute())
              .add("Score", score));
      itemBytes += match.item().size();
      bytes += RESULT_BYTES + match.chargedBytes();
    }
    if (itemBytes > SearchResult.ITEM_BYTES_MAX) {
      throw error(SearchResult.Refusal.TOO_LARGE, index);
    }
    return new AnswerMembers()
        .addStructures("SearchResults", found)
        .add("ConsumedCapacity", charge(request, index, bytes, callback));
  }

  private @Nullable AnswerMembers charge(
      SearchRequest request, VectorIndex index, double bytes, ApiCallback callback) {
    double charged = Math.max(VectorSchema.CHARGED_BYTES_MIN, Math.rint(bytes));
    VectorUse use = capacities.resource(index.number()).vectorUse();
    if (use != null) {
      use.add(Throttle.Access.READ, charged);
    }
    callback.searched(charged);
    return ConsumedCapacities.isAsked(request.returnConsumedCapacity())
        ? new AnswerMembers()
            .add("VectorSearchRequestBytes", charged)
            .add("VectorSearchUnits", charged)
        : null;
  }

  private static ApiException error(SearchResult.Refusal refusal, VectorIndex index) {
    return switch (refusal) {
      case BUILDING ->
          new ApiException(
              new ApiError(
                  ErrorType.SERVICE_UNAVAILABLE,
                  "The graph of vector index "
                      + index.name()
                      + " is being built. Try again later"));
      case NO_MEMORY -> new ApiException(ApiError.overloaded());
      case TOO_LARGE ->
          ApiException.validation(
              "The search results exceed 16 MB. Lower TopK, or use a ProjectionExpression");
    };
  }
}
