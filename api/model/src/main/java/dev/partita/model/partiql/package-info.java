/**
 * DynamoDB's PartiQL. Statements are parsed once and then bound to the parameters of a request; the
 * result consists of conditions, projections, updates and items. The engine calls {@link
 * dev.partita.model.partiql.StatementCompiler} and carries out the bound statement.
 *
 * <p>A text is processed in three steps. {@link dev.partita.model.partiql.SqlLexer} makes tokens.
 * {@link dev.partita.model.partiql.StatementParser} and {@link
 * dev.partita.model.partiql.ExpressionParser} make a tree according to PartiQL's general grammar,
 * in which a statement is an expression. {@link dev.partita.model.partiql.StatementTranslator}
 * translates the parts that DynamoDB supports. This produces the same messages as AWS: syntax
 * errors have the form "Statement wasn't well formed, can't be processed: ...", errors of the
 * translation stand alone.
 *
 * <p>Invariants: every error in the request is an {@link
 * dev.partita.model.expression.ExpressionException}; no statement can overflow the stack, because
 * the parser limits the depth; statements are immutable.
 */
@NullMarked
package dev.partita.model.partiql;

import org.jspecify.annotations.NullMarked;
