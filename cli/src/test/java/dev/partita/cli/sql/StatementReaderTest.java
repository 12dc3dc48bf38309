package dev.partita.cli.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class StatementReaderTest {
  @Test
  void aSemicolonEndsAStatementUnlessItIsQuotedOrInAComment() {
    StatementReader.Statements read =
        StatementReader.read(
            """
            SELECT ';' FROM "a;b" -- one; two
            WHERE /* ; */ c = 'it''s;' ; ; DELETE FROM t
            """);
    assertEquals(
        List.of("SELECT ';' FROM \"a;b\" -- one; two\nWHERE /* ; */ c = 'it''s;'"),
        read.statements());
    assertEquals("DELETE FROM t", read.rest());
    assertTrue(read.isOpen());
  }

  @Test
  void anUnclosedCommentDoesNotHideTheRestOfAScript() {
    assertTrue(StatementReader.read("a; /* b\nDELETE FROM t;").isOpen());
    assertTrue(StatementReader.read("a; /*/").isOpen());
  }

  @Test
  void aCommentBeginsNothing() {
    assertFalse(StatementReader.read("a; -- b").isOpen());
    assertTrue(StatementReader.isSelect("/* a */ -- b\n select 1"));
    assertFalse(StatementReader.isSelect("-- select\nupdate t"));
  }
}
