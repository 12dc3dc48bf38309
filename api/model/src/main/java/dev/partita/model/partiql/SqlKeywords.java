package dev.partita.model.partiql;

import java.util.Locale;
import java.util.Set;

/**
 * The reserved words of PartiQL. To use one as a name, write it in double quotes.
 *
 * <p>Source: the SQL-92 standard and the PartiQL specification.
 */
public final class SqlKeywords {
  private static final Set<String> WORDS =
      Set.of(
          """
          absolute action add all allocate alter and any are as asc assertion at authorization avg
          bag begin between bigint bit bit_length blob bool boolean by can_cast can_lossless_cast
          cascade cascaded case cast catalog char char_length character character_length check clob
          close coalesce collate collation column commit conflict connect connection constraint
          constraints continue convert corresponding count create cross current current_date
          current_time current_timestamp current_user cursor date date_add date_diff deallocate dec
          decimal declare default deferrable deferred delete desc describe descriptor diagnostics
          disconnect distinct do domain double drop else end escape except exception exec execute
          exists external extract false fetch first float for foreign found from full get global go
          goto grant group having identity immediate in index indicator initially inner input
          insensitive insert int int2 int4 int8 integer integer2 integer4 integer8 intersect
          interval into is isolation join key language last left let level like limit list local
          lower match max min missing modified module names national natural nchar new next no not
          nothing null nullif nulls numeric octet_length of offset old on only open option or order
          outer output overlaps pad partial pivot position precision prepare preserve primary prior
          privileges procedure public read real references relative remove restrict returning revoke
          right rollback rows schema scroll section select session session_user set sexp size
          smallint some space sql sqlcode sqlerror sqlstate string struct substring sum symbol
          system_user table temporary then time timestamp to transaction translate translation trim
          true tuple union unique unknown unpivot update upper usage user using value values varchar
          varying view when whenever where with work write zone
          """
              .strip()
              .split("\\s+"));

  /** Keywords that are operators. */
  private static final Set<String> OPERATORS =
      Set.of("and", "between", "except", "in", "intersect", "is", "like", "not", "or", "union");

  /** Keywords that are function names if a parenthesis follows. */
  private static final Set<String> FUNCTIONS =
      Set.of(
          "avg",
          "bag",
          "bit_length",
          "char_length",
          "character_length",
          "coalesce",
          "count",
          "exists",
          "list",
          "lower",
          "max",
          "min",
          "nullif",
          "octet_length",
          "sexp",
          "size",
          "substring",
          "sum",
          "trim",
          "upper");

  private static final String NAME_EXPECTED = "Expected identifier for simple path";
  private static final String PARENTHESIS_EXPECTED = "Missing left parenthesis after ";

  private SqlKeywords() {}

  /** Whether {@code word}, in lower case, is reserved. */
  public static boolean isKeyword(String word) {
    return WORDS.contains(word);
  }

  static boolean isOperator(String word) {
    return OPERATORS.contains(word);
  }

  static boolean isFunction(String word) {
    return FUNCTIONS.contains(word);
  }

  /** AWS's message for {@code word} at the beginning of a term. */
  static String faultInTerm(String word) {
    return switch (word) {
      case "as", "asc", "at", "by", "desc" -> "Unexpected term";
      case "remove", "set" -> NAME_EXPECTED;
      case "cast", "nullif" -> PARENTHESIS_EXPECTED + word;
      case "trim" -> "Expected LEFT_PAREN";
      case "values" -> "Expected LEFT_PAREN for row value constructor";
      case "create", "drop" -> "Unexpected token following " + word.toUpperCase(Locale.ROOT);
      case "date" -> "Expected date string followed by the keyword DATE, found SYMBOL";
      case "time" ->
          "Expected time string followed by the keyword TIME OR TIME WITH TIME ZONE, found SYMBOL";
      default -> "Unexpected keyword";
    };
  }

  /** Whether {@code word}, in lower case, begins a clause and so ends the columns of a SELECT. */
  static boolean isClause(String word) {
    return switch (word) {
      case "delete", "from", "remove", "select", "set", "update", "where" -> true;
      default -> false;
    };
  }
}
