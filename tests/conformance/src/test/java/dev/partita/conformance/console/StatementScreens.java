package dev.partita.conformance.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.conformance.RawClient;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** Scenarios for the PartiQL screen, on a table of 1,200 people of whom every eighth is a VIP. */
final class StatementScreens {
  private static final int PEOPLE = 1_200;
  private static final int BATCH = 25;

  private final Page page;
  private final Chromium browser;

  StatementScreens(Page page, Chromium browser, RawClient client) {
    this.page = page;
    this.browser = browser;
    page.call(
        "CreateTable",
        """
        {'TableName':'People','BillingMode':'PAY_PER_REQUEST',
         'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],
         'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'},
           {'AttributeName':'city','AttributeType':'S'}],
         'GlobalSecondaryIndexes':[{'IndexName':'byCity','Projection':{'ProjectionType':'ALL'},
           'KeySchema':[{'AttributeName':'city','KeyType':'HASH'}]}]}
        """);
    for (int first = 0; first < PEOPLE; first += BATCH) {
      StringJoiner puts = new StringJoiner(",", "{'RequestItems':{'People':[", "]}}");
      for (int n = first; n < first + BATCH; n++) {
        puts.add(
            "{'PutRequest':{'Item':{'id':{'S':'p%d'},'email':{'S':'m%d'},'vip':{'BOOL':%b}}}}"
                .formatted(n, n, n % 8 == 0));
      }
      assertEquals(200, client.post("BatchWriteItem", puts.toString()).status());
    }
  }

  private void type(String text) {
    browser.send("Input.insertText", Map.of("text", text));
  }

  private void completeTo(String typed, String suggestion) {
    type(typed);
    page.see(suggestion).press("Tab", 9, false);
  }

  void complete() {
    page.go("/partiql").fill("Statement", "SELECT * FROM People");
    page.go("/tables").go("/partiql");
    assertEquals("SELECT * FROM People", page.value("Statement"));
    page.click("Sample attribute names").see("3 attributes known").fill("Statement", "");
    completeTo("sel", "SELECT keyword");
    completeTo("* fr", "FROM keyword");
    completeTo("peo", "People table");
    completeTo(".", "byCity index");
    completeTo(" wh", "WHERE keyword");
    page.see("city attribute").see("vip attribute").inspect("completion");
    completeTo("em", "email attribute");
    type(" = 'se");
    page.gone("keyword");
    type("' AND i");
    page.see("id attribute").press("ArrowDown", 40, false).press("Enter", 13, false);
    assertEquals(
        "SELECT * FROM \"People\".\"byCity\" WHERE \"email\" = 'se' AND IN ",
        page.value("Statement"));
    type("v");
    page.see("VALUE keyword").press("Escape", 27, false).gone("VALUE keyword");
    page.press("Tab", 9, false);
    assertEquals("Run", page.evaluate("document.activeElement.innerText").asText());
  }

  void recognizeScans() {
    page.go("/partiql").fill("Statement", "SELECT * FROM People WHERE city = 'Oslo'");
    page.see("partition key id").see("FROM \"People\".\"byCity\" makes it a query");
    Map.of(
            "id = 'a' AND vip = true", false,
            "id = 'a' OR vip = true", true,
            "(\"id\" IN ['a', 'b'] OR 'c' = id) AND x BETWEEN 1 AND 2", false,
            "NOT id = 'a'", true,
            "email = 'x AND id = ''a' -- AND id = 'a'", true,
            "(vip = true) AND (id = 'a') ORDER BY id", false,
            "id >= 'a' AND ID = 'a' AND m.id = 'a'", true)
        .forEach((condition, isScan) -> {
          page.fill("Statement", "SELECT * FROM People" + (isScan ? " WHERE id = 'a'" : ""));
          awaitWarning(!isScan);
          page.fill("Statement", "select * from People where " + condition);
          awaitWarning(isScan);
        });
  }

  private void awaitWarning(boolean isScan) {
    if (isScan) {
      page.see("This statement is a scan");
    } else {
      page.gone("This statement is a scan");
    }
  }

  private void scan(String condition) {
    page.go("/partiql").fill("Statement", "SELECT * FROM People WHERE " + condition).click("Run");
    page.see("Run this scan?").see("all 1,200 items").screenshot("scan-question").submit("Scan");
  }

  void fillPages() {
    Set<String> rows = new HashSet<>();
    scan("vip = true");
    for (String count : new String[] {"100 returned", "50 returned"}) {
      if (!rows.isEmpty()) {
        page.click("Next page");
      }
      page.see(count).gone("Reading:").inspect("partiql-page");
      page.evaluate("[...document.querySelectorAll('tbody tr')].map((row) => row.innerText)")
          .forEach(row -> rows.add(row.asText()));
    }
    assertEquals(PEOPLE / 8, rows.size());
  }

  void cancelAndResume() {
    page.evaluate(
        """
        window.later = {send: fetch.bind(window), count: 0, ...Promise.withResolvers()};
        window.fetch = async (url, request) => {
          if (request.body?.includes('NextToken')) {
            later.count++;
            await later.promise;
          }
          return later.send(url, request);
        }
        """);
    try {
      scan("email = 'm777'");
      page.see("found in 1 request").inspect("partiql-reading");
      page.click("Cancel").see("Stopped before the end");
    } finally {
      page.evaluate("later.resolve()");
    }
    // A later request has ended by the time that the cancelled statement could have continued.
    page.call("ListTables", "{}");
    page.call("ListTables", "{}");
    assertEquals(1, page.evaluate("later.count").asInt());
    page.evaluate("window.fetch = later.send");
    page.click("Keep reading").gone("found in").see("1 returned").see("p777");
  }

  void saveQueries() {
    String name = "<img src=x> __proto__";
    String statement = "SELECT * FROM People WHERE id = 'p1'";
    page.go("/partiql").fill("Statement", "");
    page.click("Save query").fill("Name", name).click("Save");
    page.see("The statement is empty").submit("Cancel").fill("Statement", "SELECT 1");
    page.click("Save query").fill("Name", name).submit("Save").see("Saved as " + name);
    page.fill("Statement", statement).click("Save query").fill("Name", name).submit("Replace");
    page.reload().click("Saved queries").see(name).inspect("saved-queries").submit(name);
    assertEquals(statement, page.value("Statement"));
    page.click("Saved queries").click("Delete " + name).click("Really delete");
    page.see("No saved queries").submit("Close");
    page.evaluate(
        """
        localStorage.setItem('partita.queries.partiql', JSON.stringify(
          Array.from({length: 100}, (_, time) => ({name: `q${time}`, value: '', time}))))
        """);
    page.click("Save query").fill("Name", "more").click("Save").see("At most 100").submit("Cancel");
  }
}
