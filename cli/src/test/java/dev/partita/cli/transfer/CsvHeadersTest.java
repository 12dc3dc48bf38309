package dev.partita.cli.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** How the columns of CSV get their names and types. */
class CsvHeadersTest extends TransferFixture {
  private static final String EXPIRY =
      ",'TimeToLiveSpecification':{'AttributeName':'until','Enabled':true}";

  @Test
  void theTimeToLiveIsANumberAndAnyColumnMayHaveAType() throws IOException {
    imports(0, "--schema", write("s.json", SCHEMA.formatted("expiring", EXPIRY)));
    imports(0, "expiring", write("a.csv", "id,until,price (N)\na,99999999999,2.5"));
    assertEquals("99999999999", items("expiring").get("a").get("until").get("N").text());
    assertEquals("2.5", items("expiring").get("a").get("price").get("N").text());
    imports(1, "expiring", write("a.csv", "id,Until\nb,tomorrow"));
    assertPrinted("column until: 'tomorrow' is not a number");
  }

  @Test
  void aHeaderMayDifferFromAKeyInCaseAndSpaces() throws IOException {
    create("loose");
    imports(0, "loose", write("a.csv", "ID\n\nI d,Name\na,Ada"));
    assertEquals(Set.of("id", "Name"), items("loose").get("a").members().keySet());
    imports(0, "loose", write("a.csv", "ID,id\nx,b"), write("b.csv", "ID\nc"));
    imports(1, "loose", write("a.csv", "ID,Id\nx,y"));
    assertPrinted("[ID, Id]");
    assertEquals(Set.of("a", "b", "c"), items("loose").keySet());
  }

  @Test
  void aTypeMayHaveFullWidthParentheses() throws IOException {
    imports(0, create("wide"), write("a.csv", "id,price \uFF08N\uFF09\na,2"));
    assertEquals("2", items("wide").get("a").get("price").get("N").text());
  }

  @Test
  void aGuardInAnUntypedColumnIsNotGuessed() throws IOException {
    Path file = Files.writeString(directory.resolve("a.csv"), "id\n'+1555\n'tis");
    imports(1, create("guards"), file);
    assertPrinted("line 2: no item: column id: the apostrophe");
    imports(0, "guards", file, "--types", "id=S");
    imports(0, "guards", Files.writeString(file, "id (S)\n'+1555"));
    assertEquals(Set.of("'tis", "'+1555", "+1555"), items("guards").keySet());
  }

  @Test
  void aRecordAboveTheHeaderIsNoTitle() throws IOException {
    imports(1, create("sorted"), write("a.csv", "a,Ada\nid,name\nz,Zoe"));
    assertPrinted("line 1 looks like a record");
    assertEquals(Set.of(), items("sorted").keySet());
  }
}
