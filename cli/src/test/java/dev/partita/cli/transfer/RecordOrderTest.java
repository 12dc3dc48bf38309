package dev.partita.cli.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.client.JsonTree;
import java.io.IOException;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** The last record of a key wins. */
class RecordOrderTest extends TransferFixture {
  /** Each key is corrected one batch later; the large first batch is the slower one. */
  private static String corrections(IntFunction<String> first, IntFunction<String> second) {
    StringBuilder csv = new StringBuilder("id,state,filler\n");
    for (int start = 1; start < 1000; start += 25) {
      for (int key = start; key < start + 25; key++) {
        csv.append(first.apply(key)).append(",old,").append("x".repeat(2000)).append('\n');
      }
      for (int key = start; key < start + 25; key++) {
        csv.append(second.apply(key)).append(",new,\n");
      }
    }
    return csv.toString();
  }

  private void assertAllNew(String table, int count) throws IOException {
    List<JsonTree> items = call("Scan", table).get("Items").elements();
    assertEquals(0, items.stream().filter(item -> item.get("state").get("S").is("old")).count());
    assertEquals(count, items.size());
  }

  @Test
  void inOneFile() throws IOException {
    imports(0, create("text"), write("a.csv", corrections(key -> "k" + key, key -> "k" + key)));
    assertAllNew("text", 1000);
  }

  @Test
  void howeverANumberIsWritten() throws IOException {
    imports(0, "--schema", write("n.json", SCHEMA.formatted("numbers", "").replace("'S'", "'N'")));
    imports(0, "numbers", write("a.csv", corrections(key -> "" + key, key -> key + "0e-1")));
    assertAllNew("numbers", 1000);
  }

  @Test
  void acrossTheFilesOfInitByTheirNames() throws Exception {
    write("tables.json", SCHEMA.formatted("seeded", ""));
    write("seeded.1.csv", corrections(key -> "k" + key, key -> "k" + key) + "last,old,");
    write(
        "seeded.2.json",
        "{'seeded':[{'PutRequest':{'Item':{'id':{'S':'last'},'state':{'S':'new'}}}}]}");
    init();
    assertAllNew("seeded", 1001);
  }
}
