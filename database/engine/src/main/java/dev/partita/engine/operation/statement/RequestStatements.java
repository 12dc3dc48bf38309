package dev.partita.engine.operation.statement;

import dev.partita.model.AttributeValue;
import dev.partita.model.HeapSizes;
import dev.partita.model.expression.StatementBinding;
import dev.partita.model.partiql.BoundStatement;
import dev.partita.model.partiql.StatementCompiler;
import dev.partita.model.partiql.TableSource;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Turns the statements of requests into what is executed. */
public final class RequestStatements {
  private final StatementCompiler compiler;

  public RequestStatements(StatementCompiler compiler) {
    this.compiler = compiler;
  }

  /** The values of a statement's parameters. May throw ExpressionException. */
  static StatementBinding parameters(@Nullable List<AttributeValue> parameters) {
    return new StatementBinding(parameters == null ? List.of() : parameters);
  }

  /** The statement with its values. May throw ExpressionException. */
  BoundStatement bind(String text, StatementBinding parameters) {
    return compiler.bind(text, parameters);
  }

  /** As above, with a check of what is read; see {@link StatementCompiler}. */
  BoundStatement bind(String text, StatementBinding parameters, Consumer<TableSource> sourceCheck) {
    return compiler.bind(text, parameters, sourceCheck);
  }

  /** The memory that a statement holds. */
  static int expressionBytes(String text, @Nullable List<AttributeValue> parameters) {
    int bytes = text.length();
    if (parameters != null) {
      for (AttributeValue value : parameters) {
        bytes += HeapSizes.of(value);
      }
    }
    return bytes;
  }
}
