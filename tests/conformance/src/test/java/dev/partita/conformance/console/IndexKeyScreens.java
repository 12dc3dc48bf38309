package dev.partita.conformance.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.conformance.Patience;
import java.util.List;

/** Scenarios for global indexes whose keys have several attributes. */
final class IndexKeyScreens {
  private final Page page;

  /** Creates a table through the form. Its index has the partition key t, r and sort key a, b. */
  IndexKeyScreens(Page page) {
    this.page = page;
    page.go("/tables").click("Create table").fill("Table name", "Matches");
    page.fill("Partition key", "id").click("Add global index").fill("Index name", "byRound");
    page.fill("Index partition key", "t").click("Add partition key attribute");
    page.fill("Index partition key 2", "r").fill("Index partition key 2 type", "N");
    page.fill("Index sort key (optional)", "a").click("Add sort key attribute");
    page.fill("Index sort key 2", "b").fill("Index sort key 2 type", "N");
    page.inspect("index-keys").submit("Create").see("No items");
    for (String id : List.of("cup 1 x 1", "cup 1 x 2", "cup 1 y 3", "cup 2 z 4")) {
      String[] parts = id.split(" ", -1);
      page.call(
          "PutItem",
          """
          {'TableName':'Matches','Item':{'id':{'S':'%s'},
            't':{'S':'%s'},'r':{'N':'%s'},'a':{'S':'%s'},'b':{'N':'%s'}}}
          """
              .formatted(id, parts[0], parts[1], parts[2], parts[3]));
    }
    String scan = "{'TableName':'Matches','IndexName':'byRound'}";
    Patience.await(
        "the index has all items", () -> page.call("Scan", scan).path("Count").asInt() == 4);
  }

  void query() {
    page.click("Query").fill("Table or index", "byRound").fill("Partition key t", "cup");
    page.fill("Partition key r", "1").click("Run").see("3 returned of 3 read");
    page.fill("Sort key b", "1").click("Run").see("Enter a value for a");
    page.fill("Sort key a", "x").fill("Condition on b", ">").click("Run").see("1 returned");
    assertEquals("cup 1 x 2", page.inspect("index-query").drive("column", "id").asText());
    String restored =
        """
        import('/console/data/query.js').then(query => {
          const search = query.searchOf(new URLSearchParams(location.hash.split('?')[1]));
          const saved = JSON.stringify(query.searchJson(search));
          const { pk, sk, op } = query.searchOfJson(JSON.parse(saved));
          return [pk, sk, op].join(' ');
        })
        """;
    assertEquals("cup,1 x,1 >", page.evaluate(restored).asText());
    page.fill("Sort key b", "").click("Run").see("cup 1 y 3").see("Condition on a");
    assertEquals("cup 1 y 3", page.drive("column", "id").asText());
  }

  void groupCollections() {
    page.click("Collections").click("byRound").see("3 items").inspect("index-collections");
    String rows =
        """
        [...document.querySelectorAll('.collections tr')]
          .map(row => [...row.querySelectorAll('.key, .title a')])
          .map(keys => keys.map(key => key.textContent).join(' '))
          .sort().join()
        """;
    assertEquals("a b,cup 1,cup 2,x 1,x 2,y 3,z 4", page.evaluate(rows).asText());
    page.evaluate("document.querySelector('.collections tbody:has(> :nth-child(4)) a').click()");
    page.see("3 returned of 3 read");
    assertEquals("1", page.value("Partition key r"));
  }

  void addIndex() {
    page.click("Indexes").see("t (S) + r (N), a (S) + b (N)").click("Create index");
    page.fill("Index name", "byPair").fill("Index partition key", "a");
    page.click("Add partition key attribute").fill("Index partition key 2", "removed");
    page.click("Add partition key attribute").fill("Index partition key 3", "t");
    page.click("Remove partition key 2").submit("Create").see("a (S) + t (S)");
  }
}
