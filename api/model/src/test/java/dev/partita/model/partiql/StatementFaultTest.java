package dev.partita.model.partiql;

import static dev.partita.model.Values.b;
import static dev.partita.model.Values.bool;
import static dev.partita.model.Values.l;
import static dev.partita.model.Values.n;
import static dev.partita.model.Values.s;
import static dev.partita.model.partiql.Statements.assertFault;
import static dev.partita.model.partiql.Statements.assertMalformed;
import static dev.partita.model.partiql.Statements.bind;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.model.AttributeValue;
import dev.partita.model.expression.ExpressionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Error messages as AWS returned them. */
class StatementFaultTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM \"Tab\" WHERE pk = 1 foo",
        "SELECT * FROM \"Tab\" WHERE pk = 1 e5",
        "INSERT INTO \"Tab\" VALUE {'pk': 970001} foo",
        "UPDATE \"Tab\" SET a = 9 WHERE pk = 970002 foo",
        "DELETE FROM \"Tab\" WHERE pk = 970003 foo",
        "SELECT * FROM \"Tab\" WHERE pk = 1)",
        "SELECT * FROM \"Tab\" WHERE pk = 12abc",
        "SELECT * FROM \"Tab\" WHERE pk = 1.2.3",
        "SELECT * FROM \"Tab\" WHERE pk = 1_000",
        "SELECT * FROM \"Tab\" WHERE @foo(a)",
        "DELETE FROM \"Tab\" WHERE pk = 970004 ORDER BY pk",
        "SELECT * FROM \"Tab\" ORDER BY pk WHERE pk = 1",
        "INSERT INTO \"Tab\" t VALUE {'pk': 'x'}",
        "FROM \"Tab\" SET c = 1 WHERE pk = 'x'",
        "FROM \"Tab\" SET c = 1 WHERE pk = 'x' SET d = 2",
        "SELECTT * FROMM \"T\"",
        "UPSERT INTO tab VALUE {'pk': 'd'}",
        "UPDATE tab REMOVE a, b WHERE pk = 'x'"
      })
  void somethingIsLeftOver(String text) {
    assertMalformed("Unexpected token after expression", text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM \"Tab\" WHERE pk = 1e2147483648",
        "SELECT * FROM \"Tab\" WHERE pk = 1e99999999999",
        "SELECT * FROM \"Tab\" WHERE pk = 1.5e-2147483647",
        "SELECT * FROM \"Tab\" WHERE pk = 1 # note",
        "SELECT * FROM \"Tab\" WHERE pk = 1 /* note",
        "SELECT * FROM \"T",
        "SELECT * FROM \"",
        "SELECT * FROM \"Tab\" WHERE pk = 'oops",
        "SELECT * FROM \"Tab\" WHERE pk = 'it''s",
        "SELECT * FROM \"Tab\" WHERE pk = 1e",
        "SELECT * FROM \"Tab\" WHERE pk = `a",
        "SELECT * FROM \"Tab\" WHERE pk = 1..2",
        "SELECT * FROM \"Tab\" WHERE pk = 5.e",
        "SELECT * FROM \"Tab\" WHERE pk = é",
        "SELECT * FROM Tab WHERE pk ! 1"
      })
  void somethingCannotBeRead(String text) {
    assertMalformed("", text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "SELECT * FROM Tab WHERE                    | Unexpected term",
        "SELECT * FROM Tab WHERE;                   | Unexpected term",
        "SELECT pk FROM Tab WHERE                   | Unexpected term",
        "UPDATE Tab SET a = 1 WHERE                 | Unexpected term",
        "DELETE FROM Tab WHERE                      | Unexpected term",
        "SELECT * FROM Tab WHERE NOT                | Unexpected term",
        "SELECT * FROM Tab WHERE (                  | Unexpected term",
        "SELECT * FROM                            | Unexpected term",
        "SELECT * FROM Tab WHERE pk = 'p1' AND      | Missing right-hand side expression of infix"
            + " operator",
        "SELECT * FROM Tab WHERE pk = 'p1' OR       | Missing right-hand side expression of infix"
            + " operator",
        "SELECT * FROM Tab WHERE ORDER BY pk        | Unexpected keyword",
        "SELECT * FROM Tab WHERE pk = 'a' AND x IS FOO | Expected type name",
        "SELECT * FROM Tab WHERE x IS               | Expected type name",
        "SELECT * FROM Tab WHERE IS NULL            | Unexpected operator",
        "SELECT * FROM Tab WHERE pk = LIKE          | Unexpected operator",
        "SELECT a FROM tbl; SELECT b FROM tbl     | Unexpected token after semicolon. (Only one"
            + " query is allowed.)",
        "SELECT a FROM tbl;;                      | Unexpected token after semicolon. (Only one"
            + " query is allowed.)",
        "DELETE FROM                              | Expected identifier for simple path",
        "DELETE FROM;                             | Expected identifier for simple path",
        "DELETE FROM WHERE pk = 'a'               | Expected identifier for simple path",
        "DELETE T WHERE pk = 'a'                  | Expected FROM after DELETE",
        "SLECT * FROM Tab WHERE pk = 'x'            | Expected data manipulation",
        "SELEC * FROM Tab                           | Expected data manipulation",
        "UPDATE Tab WHERE pk = 'x'                  | Expected data manipulation",
        "SELECT * T                               | Expected FROM after SELECT list",
        "SELECT *, a FROM Tab                       | Other expressions may not be present in the"
            + " select list when '*' is used without dot notation.",
        "SELECT a, * FROM Tab                       | Other expressions may not be present in the"
            + " select list when '*' is used without dot notation.",
        "SELECT * FROM Tab WHERE attribute_exists(m.inner) | Invalid path dot component",
        "UPDATE Tab SET m.inner = set_add(m.inner, <<'y'>>) WHERE pk = 'x' | Invalid path dot"
            + " component",
        "UPDATE Tab SET a WHERE pk = 'x'            | Expected '='",
        "UPDATE Tab SET a[b] = 1 WHERE pk = 'x'     | Invalid path component for simple path",
        "UPDATE Tab SET a.* = 1 WHERE pk = 'x'      | Invalid path dot component for simple path",
        "UPDATE Tab SET a = 1 WHERE pk = 'x' RETURNING ALL OLD a | Unsupported syntax in RETURNING"
            + " columns.",
        "SELECT * FROM Tab WHERE (a = 1             | Expected RIGHT_PAREN",
        "SELECT * FROM Tab WHERE a IN [1, 2         | Expected RIGHT_BRACKET",
        "INSERT INTO Tab VALUE {'a' 1}              | Expected COLON",
        "INSERT INTO Tab VALUE {'a': 1              | Expected RIGHT_CURLY",
        "INSERT INTO Tab VALUE {'a': <<1, 2}        | Expected RIGHT_DOUBLE_ANGLE_BRACKET",
        "INSERT T VALUE {'a': 1}                  | Unexpected keyword",
        "SELECT * FROM Tab WHERE a BETWEEN 1 OR 2   | Expected AND keyword",
        "SELECT * FROM Tab WHERE a BETWEEN 1 AND    | Expected expression after AND",
        "SELECT * FROM Tab WHERE size(*) = 1        | size(*) is not allowed",
        "CREATE TABLE T                           | Unexpected token following CREATE",
        "SELECT * FROM Tab WHERE value = 1          | Unexpected keyword"
      })
  void grammar(String text, String detail) {
    assertMalformed(detail, text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "SELECT * FROM Tab t WHERE pk = 'x'         | Aliasing is not supported",
        "SELECT * FROM Tab AS t WHERE pk = 'x'      | Aliasing is not supported",
        "UPDATE Tab t SET a = 3 WHERE pk = 'x'      | Aliasing is not supported",
        "DELETE FROM Tab t WHERE pk = 'x'           | Aliasing is not supported",
        "SELECT s AS x FROM Tab                     | Aliasing is not supported",
        "SELECT * FROM \"\" WHERE pk = 'x'        | Path component cannot be an empty string",
        "SELECT * FROM Tab.\"\" WHERE pk = 'x'      | Path component cannot be an empty string",
        "SELECT * FROM \"Tab\".\"i\".\"more\"       | A path may contain at most 2 components in"
            + " the FROM clause",
        "INSERT INTO \"Tab\".\"i\" VALUE {'pk': 'x'} | FROM clause may only contain a single table"
            + " name in data manipulation statements at 1:13:5",
        "UPDATE \"Tab\".\"idx\" SET a = 1 WHERE pk = 'x' | This operation is not supported on an"
            + " index",
        "DELETE FROM \"Tab\".\"idx\" WHERE pk = 'x'   | This operation is not supported on an"
            + " index",
        "SELECT id FROM dbimp_page LIMIT 5        | Unsupported clause: LIMIT at 1:33:1",
        "SELECT s, s FROM Tab                       | Duplicate identifiers in select clause: s",
        "SELECT m.z, z FROM Tab                     | Duplicate identifiers in select clause: z",
        "SELECT COUNT(*) FROM \"Tab\"               | Unexpected path component at 1:8:5",
        "SELECT  count(pk) FROM \"Tab\"             | Unexpected path component at 1:9:5",
        "SELECT attribute_exists(ss) FROM Tab       | Unexpected path component at 1:8:16",
        "SELECT a.* FROM Tab                        | Unexpected path component at 1:10:1",
        "SELECT l[-1] FROM Tab                      | List index is not within the allowable range;"
            + " index: [-1] at 1:11:1",
        "SELECT l[2147483648] FROM Tab              | List index is not within the allowable range;"
            + " index: [2147483648] at 1:10:10",
        "UPDATE Tab REMOVE l[2147483648] WHERE pk='a' | List index is not within the allowable"
            + " range; index: [2147483648] at 1:21:10",
        "SELECT l[1.5] FROM Tab                     | Unexpected path component at 1:10:3",
        "SELECT l[a + 1] FROM Tab                   | Unexpected path component at 1:12:1",
        "SELECT l[1e2147483647] FROM Tab            | Unexpected path component at 1:10:12",
        "SELECT * FROM Tab WHERE EXISTS(ss)         | Unrecognized function: exists at 1:25:6",
        "SELECT * FROM Tab WHERE set_add(ss, <<'x'>>) = ss | Unrecognized function: set_add at"
            + " 1:25:7",
        "UPDATE Tab SET a = upper(b) WHERE pk = 'x' | Unrecognized function: upper at 1:20:5",
        "x IS INT4                                | Unsupported operation: IsType",
        "x IS INT8                                | Unsupported operation: IsType",
        "x IS DOUBLE PRECISION                    | Unsupported operation: IsType",
        "x IS CHARACTER VARYING                   | Unsupported operation: IsType",
        "1                                        | Unsupported operation: Lit",
        "x IS TIME WITH TIME ZONE                | Unsupported operation: IsType",
        "? IS NULL                                | Unsupported operation: IsType",
        "x.y                                      | Unsupported operation: Path",
        "count(1)                                 | Unsupported operation: CallAgg",
        "a AND b                                  | EXISTS can only be used in ExecuteTransaction"
            + " write requests.",
        "x IS NOT INT4                            | EXISTS can only be used in ExecuteTransaction"
            + " write requests.",
        "size(x)                                  | EXISTS can only be used in ExecuteTransaction"
            + " write requests."
      })
  void meaning(String text, String message) {
    assertFault(message, text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "SELECT * FROM Tab WHERE pk = 1e126 | Number overflow. Attempting to store a number with"
            + " magnitude larger than supported range under root",
        "SELECT * FROM Tab WHERE pk = 1e2147483647 | Number underflow. Attempting to store a number"
            + " with magnitude smaller than supported range under root",
        "SELECT * FROM Tab WHERE pk = 1e-131 | Number underflow. Attempting to store a number with"
            + " magnitude smaller than supported range under root",
        "SELECT * FROM Tab WHERE pk = 123456789012345678901234567890123456789 | Attempting to store"
            + " more than 38 significant digits in a Number under root",
        "INSERT INTO Tab VALUE {'pk': 1e126} | Number overflow. Attempting to store a number with"
            + " magnitude larger than supported range under root",
        "UPDATE Tab SET a = 1e-131 WHERE pk = 1 | Number underflow. Attempting to store a number"
            + " with magnitude smaller than supported range under root",
        "INSERT INTO Tab VALUE {'pk': 1, 'm': {'x': 1e126}} | Number overflow. Attempting to store"
            + " a number with magnitude larger than supported range under root.x",
        "INSERT INTO Tab VALUE {'pk': 1, 'l': [1, 1e126]} | Number overflow. Attempting to store a"
            + " number with magnitude larger than supported range under root[1]",
        "INSERT INTO Tab VALUE {'pk': 1, 's': <<>>} | Empty bags are not supported",
        "UPDATE Tab SET ss = set_add(ss, <<>>) WHERE pk = 'x' | Empty bags are not supported",
        "INSERT INTO Tab VALUE {'s': <<1, 'a'>>} | Unsupported data type in Bag. DynamoDB only"
            + " supports either numbers or strings in bags",
        "INSERT INTO Tab VALUE {'s': <<?>>} | Unsupported data type in Bag. DynamoDB only supports"
            + " either numbers or strings in bags at 1:31:1",
        "INSERT INTO Tab VALUE {'s': <<'a', 'a'>>} | One or more parameter values were invalid:"
            + " Input collection [a, a] contains duplicates.",
        "INSERT INTO Tab VALUE {'x': [<<'a', 'a'>>]} | One or more parameter values were invalid:"
            + " Input collection [a, a] contains duplicates.",
        "UPDATE Tab SET n = set_add(n, <<2, 2.0>>) WHERE pk = 'x' | One or more parameter values"
            + " were invalid: Input collection [2, 2.0] contains duplicates! under root",
        "UPDATE Tab SET x = [?] WHERE pk = 'x' | Unsupported data type: Parameter under key root[0]"
            + " at 1:21:1",
        "INSERT INTO Tab VALUE {'pk': 'x', 'm': {'k': ?}} | Unsupported data type: Parameter under"
            + " key root.k at 1:46:1",
        "INSERT INTO Tab VALUE {'pk': 'x', 'ss': set_add(<<'a'>>, <<'b'>>)} | Unsupported data"
            + " type: set_add under key root at 1:41:7"
      })
  void literals(String text, String message) {
    assertFault(message, text, s("unused"));
  }

  @Test
  void returningSaysWhatAndWhen() {
    for (String clause : new String[] {"OLD *", "ALL *", "MODIFIED BOTH *", "*", ""}) {
      assertMalformed(
          "Expected ( MODIFIED | ALL ) ( NEW | OLD ) in each returning element.",
          "UPDATE Tab SET a = 1 WHERE pk = 'x' RETURNING " + clause);
    }
  }

  @Test
  void aLiteralMayHave32Levels() {
    String prefix = "Nesting Levels have exceeded supported limits under root";
    assertFault(
        prefix + ".a".repeat(32),
        "UPDATE Tab SET d = " + "{'a':".repeat(32) + "1" + "}".repeat(32) + " WHERE pk='x'");
    assertFault(
        prefix + ".a" + "[0]".repeat(31),
        "UPDATE Tab SET d = {'a':" + "[".repeat(31) + "1" + "]".repeat(31) + "} WHERE pk='x'");
    bind("INSERT INTO Tab VALUE {'pk':'x', 'd':" + "{'a':".repeat(31) + "1" + "}".repeat(31) + "}");
    bind("UPDATE Tab SET d = " + "[".repeat(32) + "]".repeat(32) + " WHERE pk='x'");
  }

  @Test
  void anAttributeMayHave32Levels() {
    AttributeValue value = s("x");
    for (int level = 1; level < 32; level++) {
      value = l(value);
    }
    bind("INSERT INTO Tab VALUE {'pk':'x', 'a':?}", value);
    bind("SELECT * FROM Tab WHERE a = ?", l(value));
    assertFault(
        "Nesting Levels have exceeded supported limits: Attributes in the item have nested levels"
            + " beyond supported limit",
        "INSERT INTO Tab VALUE {'pk':'x', 'a':?}",
        l(value));
  }

  @Test
  void parametersMayNotBeTooFew() {
    bind("SELECT * FROM Tab WHERE a = ? AND b = ?", n(1), n(2));
    bind("SELECT * FROM Tab WHERE a = '?' AND b = ? -- ?", n(1));
    bind("SELECT * FROM Tab WHERE a = ?", n(1), n(2));
    assertFault(
        "Number of parameters in request and statement don't match.",
        "UPDATE Tab SET a = ?, b = ? WHERE pk = ?",
        n(1),
        n(2));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "t = set_add(ss, <<'x'>>)          | The first argument to SET_ADD must equal the"
            + " assignment value at 1:20:7",
        "ss = set_add(<<'a'>>, <<'b'>>)    | The first argument to SET_ADD must equal the"
            + " assignment value at 1:21:7",
        "ss = set_add(ss, 'x')             | The second argument to SET_ADD must be a value with"
            + " type SET at 1:29:2",
        "ss = set_add(ss, ['x'])           | The second argument to SET_ADD must be a value with"
            + " type SET at 1:29:2",
        "ss = set_add(ss, other)           | The second argument to SET_ADD must be a value with"
            + " type SET at 1:29:2",
        "ss = set_add(ss, ?)               | The second argument to SET_ADD must be a value with"
            + " type SET at 1:29:2",
        "ss = SET_ADD(ss)                  | SET_ADD must have exactly two arguments at 1:21:7",
        "ss = set_add(ss, <<'x'>>, <<'y'>>) | SET_ADD must have exactly two arguments at 1:21:7",
        "t = set_delete(ss, <<'a'>>)       | The first argument to SET_DELETE must equal the"
            + " assignment value at 1:20:10",
        "ss = set_delete(ss, 'a')          | The second argument to SET_DELETE must be a value with"
            + " type SET at 1:32:2",
        "\"ss\" = set_delete(\"ss\", ['a']) | The second argument to SET_DELETE must be a value"
            + " with type SET at 1:34:4"
      })
  void setFunctions(String assignment, String message) {
    assertFault(message, "UPDATE Tab SET " + assignment + " WHERE pk = 'x'", n(1));
  }

  @Test
  void placesAreCountedInLines() {
    assertFault(
        "The second argument to SET_ADD must be a value with type SET at 2:27:11",
        "UPDATE Tab\nSET BandMembers = set_add(BandMembers, 'x')\nWHERE pk='sets'");
    assertFault("Unexpected path component at 3:4:5", "SELECT -- 😀\n /* 😀\n*/ count(a) FROM Tab");
    assertFault("Unrecognized function: f at 1:31:1", "SELECT * FROM Tab WHERE '😀' = f(a)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "attribute_exists('ss')   | Operator or function requires a document path; operator or"
            + " function: attribute_exists",
        "attribute_exists(?)      | Operator or function requires a document path; operator or"
            + " function: attribute_exists",
        "attribute_exists()       | Incorrect number of operands for operator or function; operator"
            + " or function: attribute_exists, number of operands: 0",
        "attribute_exists(ss, ns) | Incorrect number of operands for operator or function; operator"
            + " or function: attribute_exists, number of operands: 2",
        "size() = 1               | Incorrect number of operands for operator or function; operator"
            + " or function: size, number of operands: 0",
        "size(a)                  | The function is not allowed to be used this way in an"
            + " expression; function: size",
        "attribute_type(l, 1)     | Incorrect operand type for operator or function; operator or"
            + " function: attribute_type, operand type: N",
        "attribute_type(l, true)  | Incorrect operand type for operator or function; operator or"
            + " function: attribute_type, operand type: BOOL",
        "attribute_type(Total, 'X') | Invalid attribute type name found; type: X, valid types:"
            + " {N,BS,L,B,NULL,M,S,SS,NS,BOOL}",
        "attribute_exists(n) > false | Incorrect operand type for operator or function; operator or"
            + " function: >, operand type: BOOL",
        "val BETWEEN true AND false | Incorrect operand type for operator or function; operator or"
            + " function: BETWEEN, operand type: BOOL",
        "val < [1]                | Incorrect operand type for operator or function; operator or"
            + " function: <, operand type: L",
        "begins_with(a, 1)        | Incorrect operand type for operator or function; operator or"
            + " function: begins_with, operand type: N",
        "a = a                    | The first operand must be distinct from the remaining operands"
            + " for this operator or function; operator: =, first operand: [a]",
        "a BETWEEN 2 AND 1        | The BETWEEN operator requires upper bound to be greater than or"
            + " equal to lower bound; lower bound operand: AttributeValue: {N:2}, upper bound"
            + " operand: AttributeValue: {N:1}"
      })
  void conditions(String condition, String message) {
    assertFault(message, "SELECT * FROM Tab WHERE " + condition, bool(true));
  }

  @Test
  void comparisonsWithParameters() {
    for (String operator : new String[] {"<", "<=", ">", ">="}) {
      assertFault(
          "Incorrect operand type for operator or function; operator or function: "
              + operator
              + ", operand type: BOOL",
          "SELECT * FROM Tab WHERE val " + operator + " ?",
          bool(true));
    }
    bind("SELECT * FROM Tab WHERE val < ?", b(1));
  }

  @Test
  void inTakes100Values() {
    bind("SELECT * FROM Tab WHERE a IN [" + "1,".repeat(99) + "1]");
    assertFault(
        "The IN operator is provided with too many operands; number of operands: 101",
        "SELECT * FROM Tab WHERE a IN [" + "1,".repeat(100) + "1]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'a' + 1           | Incorrect operand type for operator or function; operator or function:"
            + " +, operand type: S",
        "n - null          | Incorrect operand type for operator or function; operator or function:"
            + " -, operand type: NULL",
        "n + [1]           | Incorrect operand type for operator or function; operator or function:"
            + " +, operand type: L",
        "list_append(a, 1) | Incorrect operand type for operator or function; operator or function:"
            + " list_append, operand type: N",
        "list_append(a)    | Incorrect number of operands for operator or function; operator or"
            + " function: list_append, number of operands: 1"
      })
  void updateValues(String value, String message) {
    assertFault(message, "UPDATE Tab SET n = " + value + " WHERE pk = 'x' AND nope = 'x'");
  }

  @Test
  void updatesMayNotOverlap() {
    assertFault(
        "Two document paths overlap with each other; must remove or rewrite one of these paths;"
            + " path one: [a], path two: [a, b]",
        "UPDATE Tab SET a = 1 REMOVE a.b WHERE pk = 'x'");
  }

  @Test
  void operatorsAreCounted() {
    bind("SELECT * FROM Tab WHERE a = 1" + " AND a = 1".repeat(149));
    assertFault(
        "The expression contains too many operators; operator count: 301",
        "SELECT * FROM Tab WHERE a = 1" + " AND a = 1".repeat(150));
  }

  /** AWS's messages for these are unknown, but the statements must be refused. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT DISTINCT a FROM Tab",
        "SELECT VALUE a FROM Tab",
        "SELECT a FROM Tab GROUP BY a",
        "SELECT a FROM Tab GROUP BY a, b HAVING a = 1",
        "SELECT a FROM Tab OFFSET 5",
        "SELECT a FROM T, U",
        "SELECT a FROM Tab JOIN U",
        "SELECT a FROM Tab LEFT JOIN U",
        "SELECT a FROM my-table",
        "SELECT a FROM 'T'",
        "SELECT a FROM T[0]",
        "SELECT a FROM ?",
        "SELECT ? FROM Tab",
        "SELECT 'a' FROM Tab",
        "SELECT a FROM Tab ORDER BY a.b",
        "SELECT a FROM Tab WHERE a",
        "SELECT a FROM Tab WHERE true",
        "SELECT a FROM Tab WHERE ?",
        "SELECT a FROM Tab WHERE a LIKE 'x%'",
        "SELECT a FROM Tab WHERE a NOT LIKE 'x%'",
        "SELECT a FROM Tab WHERE a + 1 = 2",
        "SELECT a FROM Tab WHERE a || 'x' = 'y'",
        "SELECT a FROM Tab WHERE a = MISSING",
        "SELECT a FROM Tab WHERE a IN []",
        "SELECT a FROM Tab WHERE a IN b",
        "SELECT a FROM Tab WHERE a IS SYMBOL",
        "SELECT a FROM Tab WHERE n > -n",
        "SELECT a FROM Tab WHERE n > -?",
        "INSERT INTO Tab {'a': 1}",
        "INSERT INTO Tab VALUES (1, 2)",
        "INSERT INTO Tab VALUE ?",
        "INSERT INTO Tab VALUE [1]",
        "INSERT INTO Tab VALUE {a: 1}",
        "INSERT INTO Tab VALUE {'a': b}",
        "INSERT INTO Tab VALUE {'a': 1, 'a': 2}",
        "INSERT INTO Tab VALUE {'a': {'b': 1, 'b': 2}}",
        "INSERT INTO Tab VALUE {'a': 1} RETURNING ALL OLD *",
        "INSERT INTO Tab VALUE {'a': MISSING}",
        "UPDATE Tab SET a = b = c WHERE pk = 'x'",
        "UPDATE Tab SET a = b * 2 WHERE pk = 'x'",
        "UPDATE Tab INSERT INTO U VALUE {'a': 1} WHERE pk = 'x'",
        "EXISTS(a)",
        "EXISTS(SELECT * FROM T, SELECT * FROM Tab)",
        "SET a = 1",
        ""
      })
  void refused(String text) {
    assertThrows(ExpressionException.class, () -> bind(text, l(n(1))), text);
  }
}
