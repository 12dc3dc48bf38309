package dev.partita.inspect.remedy;

import dev.partita.engine.operation.RequestExpressions;
import dev.partita.inspect.traffic.AccessPattern;
import dev.partita.inspect.traffic.ResourceUse;
import dev.partita.inspect.traffic.TableUse;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ExecuteStatementRequest;
import dev.partita.model.api.QueryRequest;
import dev.partita.model.api.ScanRequest;
import dev.partita.model.api.Select;
import dev.partita.model.expression.ExpressionBinding;
import dev.partita.model.expression.ExpressionCompiler;
import dev.partita.model.expression.ExpressionException;
import dev.partita.model.expression.FilterTerm;
import dev.partita.model.expression.KeyBranch;
import dev.partita.model.expression.KeyBranches;
import dev.partita.model.expression.KeyCondition;
import dev.partita.model.expression.LegacyConditions;
import dev.partita.model.expression.Projection;
import dev.partita.model.expression.StatementBinding;
import dev.partita.model.partiql.BoundStatement;
import dev.partita.model.partiql.StatementCompiler;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the samples of access patterns. Not thread-safe. */
public final class ReadParser {
  private static final int CACHED_TEXTS = 50;

  private final Wire wire = new Wire(List.of());
  private final ExpressionCompiler expressions = new ExpressionCompiler(CACHED_TEXTS);
  private final StatementCompiler statements = new StatementCompiler(CACHED_TEXTS);

  /** The samples of a pattern; none unless each combination of value types has a usable one. */
  public List<Read> reads(AccessPattern pattern, TableUse table) {
    ResourceUse source = table.resource(pattern.shape().index());
    List<Read> reads = new ArrayList<>();
    for (List<String> bodies : pattern.samples().values()) {
      int before = reads.size();
      for (String body : bodies) {
        Read read =
            source == null || body.isEmpty()
                ? null
                : read(pattern.shape().operation(), body, table, source);
        if (read != null) {
          reads.add(read);
        }
      }
      if (reads.size() == before) {
        return List.of();
      }
    }
    return reads;
  }

  private @Nullable Read read(String operation, String json, TableUse table, ResourceUse source) {
    try {
      Map<String, Object> body = Wire.tree(json.getBytes(StandardCharsets.UTF_8));
      boolean isSegment = body.keySet().removeAll(List.of("Segment", "TotalSegments"));
      return switch (wire.parse(operation, body)) {
        case QueryRequest query -> query(body, query, table, source);
        case ScanRequest scan -> scan(body, scan, table, source, isSegment);
        case ExecuteStatementRequest statement -> select(body, statement, table, source);
        default -> null;
      };
    } catch (ApiException | ExpressionException | UncheckedIOException outdated) {
      return null; // The table has been replaced by one with another key.
    }
  }

  private Read query(
      Map<String, Object> body, QueryRequest query, TableUse table, ResourceUse source) {
    ExpressionBinding binding =
        expressions.bind(query.expressionAttributeNames(), query.expressionAttributeValues());
    KeyCondition condition =
        query.keyConditionExpression() == null
            ? LegacyConditions.keyConditions(Objects.requireNonNull(query.keyConditions()))
            : binding.keyCondition(query.keyConditionExpression());
    return new Read(
        "Query",
        body,
        query.tableName(),
        source,
        FilterTerm.of(source.key(), condition.resolve(source.key())),
        FilterTerm.of(
            RequestExpressions.filter(
                binding,
                query.filterExpression(),
                query.queryFilter(),
                query.conditionalOperator())),
        returned(
            RequestExpressions.projection(
                binding, query.projectionExpression(), query.attributesToGet()),
            query.select(),
            table,
            source),
        Boolean.TRUE.equals(query.consistentRead()),
        /* isSegment= */ false,
        query.scanIndexForward(),
        query.limit());
  }

  private Read scan(
      Map<String, Object> body,
      ScanRequest scan,
      TableUse table,
      ResourceUse source,
      boolean isSegment) {
    ExpressionBinding binding =
        expressions.bind(scan.expressionAttributeNames(), scan.expressionAttributeValues());
    return new Read(
        "Scan",
        body,
        scan.tableName(),
        source,
        List.of(),
        FilterTerm.of(
            RequestExpressions.filter(
                binding, scan.filterExpression(), scan.scanFilter(), scan.conditionalOperator())),
        returned(
            RequestExpressions.projection(
                binding, scan.projectionExpression(), scan.attributesToGet()),
            scan.select(),
            table,
            source),
        Boolean.TRUE.equals(scan.consistentRead()),
        isSegment,
        /* isForward= */ null,
        scan.limit());
  }

  /** Null for a statement that reads several item collections. */
  private @Nullable Read select(
      Map<String, Object> body,
      ExecuteStatementRequest request,
      TableUse table,
      ResourceUse source) {
    StatementBinding binding =
        new StatementBinding(Objects.requireNonNullElse(request.parameters(), List.of()));
    if (!(statements.bind(request.statement(), binding) instanceof BoundStatement.Select select)) {
      return null;
    }
    List<KeyBranch> branches =
        select.where() == null ? null : KeyBranches.of(select.where(), source.key());
    Map<Boolean, List<FilterTerm>> byKey =
        FilterTerm.of(select.where()).stream()
            .collect(
                Collectors.partitioningBy(
                    term -> branches != null && source.hasKey(term.attribute())));
    List<FilterTerm> key = byKey.getOrDefault(true, List.of());
    if (branches != null && (branches.size() > 1 || key.isEmpty())) {
      return null;
    }
    return new Read(
        "ExecuteStatement",
        body,
        select.table(),
        source,
        key,
        byKey.getOrDefault(false, List.of()),
        returned(select.projection(), null, table, source),
        Boolean.TRUE.equals(request.consistentRead()),
        /* isSegment= */ false,
        select.orderBy().isEmpty()
            ? null
            : Boolean.valueOf(!select.orderBy().getLast().descending()),
        request.limit());
  }

  /** Spells out the projection of an index, which another index need not share. */
  private static @Nullable Projection returned(
      Projection asked, @Nullable Select select, TableUse table, ResourceUse source) {
    if (select == Select.COUNT) {
      return null;
    }
    if (!asked.isAll() || select == Select.ALL_ATTRIBUTES || source.projection().equals("ALL")) {
      return asked;
    }
    return Projection.ofAttributes(
        Stream.of(
                table.own().partitionKey(),
                table.own().sortKey(),
                source.partitionKey(),
                source.sortKey(),
                source.included())
            .flatMap(List::stream)
            .toList());
  }
}
