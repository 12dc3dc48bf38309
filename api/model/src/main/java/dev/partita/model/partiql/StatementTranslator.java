package dev.partita.model.partiql;

import dev.partita.model.expression.ConditionSyntax;
import dev.partita.model.expression.ExpressionException;
import dev.partita.model.expression.OperandSyntax;
import dev.partita.model.expression.OperandSyntax.LiteralSyntax;
import dev.partita.model.expression.OperandSyntax.PathSyntax;
import dev.partita.model.expression.Path;
import dev.partita.model.expression.PathElement;
import dev.partita.model.expression.Projection;
import dev.partita.model.expression.StatementBinding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Translates PartiQL's syntax tree into what DynamoDB supports. Like AWS, reports errors in this
 * order: source or target, columns, condition, changes. An instance is used once.
 */
final class StatementTranslator {
  private static final int SOURCE_COMPONENTS_MAX = 2;
  private static final Pattern TABLE_NAME = Pattern.compile("[a-zA-Z0-9_.-]{3,255}");

  private final StatementBinding binding;
  private final Consumer<TableSource> sourceCheck;

  /**
   * Translates for a request with the parameters of {@code binding}.
   *
   * @param sourceCheck called with the source of a SELECT before a column is refused for not being
   *     a path
   */
  StatementTranslator(StatementBinding binding, Consumer<TableSource> sourceCheck) {
    this.binding = binding;
    this.sourceCheck = sourceCheck;
  }

  Statement translate(Expression expression) {
    return switch (expression) {
      case Expression.Select select -> select(select);
      case Expression.Insert insert -> insert(insert);
      case Expression.Update update -> update(update);
      case Expression.Delete delete ->
          new Statement.Delete(
              writtenTable(List.of(delete.source())), where(delete.where()), delete.returning());
      case Expression.Call call when call.function().equals("exists") -> exists(call);
      case Expression.Call call when !Functions.isAggregate(call.function()) -> throw noExists();
      case Expression.Operation _ -> throw noExists();
      case Expression other ->
          throw new ExpressionException("Unsupported operation: " + ExpressionNames.of(other));
    };
  }

  /** AWS treats every other condition as an invalid EXISTS. */
  private static ExpressionException noExists() {
    return new ExpressionException("EXISTS can only be used in ExecuteTransaction write requests.");
  }

  private Statement select(Expression.Select select) {
    TableSource source = source(select.sources());
    if (select.unsupported() != null) {
      throw StatementFaults.at(
          "Unsupported clause: " + select.unsupported().clause(), select.unsupported().token());
    }
    return new Statement.Select(
        source,
        select.columns() == null ? Projection.all() : projection(source, select.columns()),
        where(select.where()),
        order(select.order()));
  }

  private @Nullable ConditionSyntax where(@Nullable Expression where) {
    return where == null ? null : ConditionTranslator.translate(where, binding.count());
  }

  private static TableSource source(List<Expression.Source> sources) {
    if (sources.size() > 1) {
      throw new ExpressionException("A statement can name only one table or index");
    }
    Expression.Source source = sources.getFirst();
    if (source.aliased()) {
      throw aliasing();
    }
    List<String> components = components(source.value());
    if (components.size() > SOURCE_COMPONENTS_MAX) {
      throw new ExpressionException("A path may contain at most 2 components in the FROM clause");
    }
    components.forEach(StatementTranslator::checkName);
    return new TableSource(
        components.getFirst(), components.size() == 1 ? null : components.get(1));
  }

  private static ExpressionException aliasing() {
    return new ExpressionException("Aliasing is not supported");
  }

  /** The names of a table and, if given, an index. */
  private static List<String> components(Expression source) {
    PathSyntax path = SqlPaths.of(source);
    if (path == null) {
      throw unexpectedSource();
    }
    List<String> components = new ArrayList<>(SOURCE_COMPONENTS_MAX);
    for (PathElement element : path.elements()) {
      if (!(element instanceof PathElement.Name(String name))) {
        throw unexpectedSource();
      }
      components.add(name);
    }
    return components;
  }

  private static ExpressionException unexpectedSource() {
    return new ExpressionException("Unexpected from source");
  }

  /** Statements do not accept ARNs. */
  private static void checkName(String name) {
    if (!TABLE_NAME.matcher(name).matches()) {
      throw new ExpressionException(
          "Table name should be within the length [3, 255] and only contain 'a-z', 'A-Z', '0-9',"
              + " '-', '_', '.'.");
    }
  }

  /** The table that an UPDATE or DELETE writes. */
  private static String writtenTable(List<Expression.Source> sources) {
    TableSource source = source(sources);
    if (source.index() != null) {
      throw new ExpressionException("This operation is not supported on an index");
    }
    return source.table();
  }

  private Projection projection(TableSource source, List<Expression.Column> columns) {
    List<Projection.Column> projected = new ArrayList<>(columns.size());
    Set<String> names = new HashSet<>();
    for (Expression.Column column : columns) {
      PathSyntax path = SqlPaths.of(column.value());
      if (path == null) {
        sourceCheck.accept(source);
        throw SqlPaths.unexpected(column.value().token());
      }
      if (column.aliased()) {
        throw aliasing();
      }
      String name = columnName(path.elements());
      if (!names.add(name)) {
        throw new ExpressionException("Duplicate identifiers in select clause: " + name);
      }
      projected.add(new Projection.Column(name, Path.of(path.elements())));
    }
    return Projection.ofColumns(projected);
  }

  /** A column is named after the last name in its path and the indices after that name. */
  private static String columnName(List<PathElement> elements) {
    StringBuilder name = new StringBuilder();
    for (PathElement element : elements) {
      if (element instanceof PathElement.Name) {
        name.setLength(0);
      }
      name.append(element);
    }
    return name.toString();
  }

  private static List<OrderKey> order(List<Expression.Order> order) {
    List<OrderKey> keys = new ArrayList<>(order.size());
    for (Expression.Order one : order) {
      if (!(one.key() instanceof Expression.Name(SqlToken ignored, String attribute))) {
        throw StatementFaults.at(
            "Argument to ORDER BY must be of type VariableReference. Type: "
                + ExpressionNames.of(one.key()).toUpperCase(Locale.ROOT),
            one.key().token());
      }
      keys.add(new OrderKey(attribute, one.descending()));
    }
    return List.copyOf(keys);
  }

  private Statement insert(Expression.Insert insert) {
    if (insert.bare()) {
      throw new ExpressionException(
          "Unsupported operation: Inserting multiple items in a single statement is not supported,"
              + " use \"INSERT INTO tableName VALUE item\" instead");
    }
    if (!(insert.target() instanceof Expression.Name(SqlToken target, String table))) {
      throw StatementFaults.at(
          "FROM clause may only contain a single table name in data manipulation statements",
          insert.target().token());
    }
    checkName(table);
    if (!(insert.value()
        instanceof Expression.Tuple(SqlToken ignored, List<Expression.Entry> entries))) {
      throw LiteralValues.unsupported(insert.value(), "root");
    }
    Map<String, OperandSyntax> attributes = LinkedHashMap.newLinkedHashMap(entries.size());
    for (Expression.Entry entry : entries) {
      String name = LiteralValues.name(entry);
      if (attributes.put(name, attribute(entry.value())) != null) {
        throw LiteralValues.repeated(name);
      }
    }
    return new Statement.Insert(table, attributes);
  }

  private OperandSyntax attribute(Expression value) {
    if (!(value instanceof Expression.Parameter(SqlToken ignored, int position))) {
      return new LiteralSyntax(LiteralValues.of(value));
    }
    if (position >= binding.count()) {
      throw StatementFaults.parameterMissing();
    }
    return StatementBinding.parameter(position);
  }

  private Statement update(Expression.Update update) {
    String table = writtenTable(update.sources());
    ConditionSyntax where = where(update.where());
    UpdateTranslator.Translated translated;
    try {
      translated = UpdateTranslator.translate(update.actions(), binding.count());
    } catch (ExpressionException fault) {
      if (where != null) {
        binding.condition(where); // AWS reports errors in its operands first
      }
      throw fault;
    }
    return new Statement.Update(table, translated, where, update.returning());
  }

  private Statement exists(Expression.Call call) {
    if (call.operands().size() == 1
        && call.operands().getFirst() instanceof Expression.Select select) {
      return new Statement.Exists(source(select.sources()), where(select.where()));
    }
    throw noExists();
  }
}
