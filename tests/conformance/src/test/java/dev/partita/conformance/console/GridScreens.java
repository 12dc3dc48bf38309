package dev.partita.conformance.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Scenarios for the searches and the grid of the Items tab. */
final class GridScreens {
  private static final String LARGE = "9".repeat(37);
  private static final String RARE =
      "filter=" + URLEncoder.encode("[\"rare\",\"exists\"]", UTF_8) + "&limit=2";

  private final Page page;
  private final String table;

  /** Creates a table with the keys pk and n. */
  GridScreens(Page page, String table) {
    this.page = page;
    this.table = table;
    call(
        "CreateTable",
        """
        'BillingMode':'PAY_PER_REQUEST',
        'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'},
          {'AttributeName':'n','KeyType':'RANGE'}],
        'AttributeDefinitions':[{'AttributeName':'pk','AttributeType':'S'},
          {'AttributeName':'n','AttributeType':'N'}]
        """);
    page.go("/tables/" + table).see("No items");
  }

  /** One collection of the items 1 to 50, of which 20, 25, 27, 28 and 49 are rare. */
  GridScreens withRows() {
    for (int first : new int[] {1, 26}) {
      String puts =
          IntStream.range(first, first + 25)
              .mapToObj(GridScreens::put)
              .collect(Collectors.joining(","));
      page.call("BatchWriteItem", "{'RequestItems':{'%s':[%s]}}".formatted(table, puts));
    }
    return this;
  }

  private static String put(int n) {
    String rare = List.of(20, 25, 27, 28, 49).contains(n) ? ",'rare':{'BOOL':true}" : "";
    return "{'PutRequest':{'Item':{%s,'name':{'S':'item %d'}%s}}}".formatted(key(n), n, rare);
  }

  private static String key(int n) {
    return "'pk':{'S':'a'},'n':{'N':'" + n + "'}";
  }

  private JsonNode call(String operation, String members) {
    return page.call(operation, "{'TableName':'" + table + "'," + members + "}");
  }

  private JsonNode get(int n) {
    return call("GetItem", "'ConsistentRead':true,'Key':{" + key(n) + "}").path("Item");
  }

  private void set(int n, String name, String value) {
    call(
        "UpdateItem",
        "'Key':{%s},'AttributeUpdates':{'%s':{'Value':%s}}".formatted(key(n), name, value));
  }

  private Page search(String parameters) {
    return page.go("/tables/" + table + "/items?read=strong&" + parameters);
  }

  private String column(String name) {
    return page.drive("column", name).asText();
  }

  private String focused() {
    return page.evaluate("document.activeElement.textContent").asText();
  }

  void fillPages() {
    // The last request finds 27 and 28 too, which the next page must not skip.
    search(RARE).see("2 returned of 32 read");
    List<String> pages = new ArrayList<>(List.of(column("n")));
    page.click("Next page").see("item 27");
    pages.add(column("n"));
    page.click("Next page").see("item 49");
    pages.add(column("n"));
    assertEquals(List.of("20,25", "27,28", "49"), pages);
    assertEquals("Next page", focused());
    assertEquals("true", page.evaluate("document.activeElement.ariaDisabled").asText());
  }

  /** {@code throttle} makes the next scans fail. */
  void cancelSearch(IntConsumer throttle) {
    page.drive("hold", "Scan", 3);
    page.click("First page").see("Searching: 0 found in 8 items");
    page.inspect("searching").click("Cancel").see("The search stopped").see("0 returned of 8 read");
    page.gone("Searching").inspect("search-cancelled").drive("release");
    page.click("Next page").see("2 returned of 32 read").gone("The search stopped");
    assertEquals("20,25", column("n"));

    page.drive("hold", "Scan", 1);
    page.click("First page").see("0 found in 2 items");
    throttle.accept(1_000_000);
    page.drive("release");
    page.see("Retrying");
    throttle.accept(1);
    page.see("2 returned of 32 read").gone("Retrying");
  }

  void keepTheHeaderInView() {
    search("limit=50").see("50 returned");
    double offset =
        page.evaluate(
                """
                (grid => {
                  grid.scrollTop = 400;
                  const top = (element) => element.getBoundingClientRect().top;
                  return grid.scrollTop ? top(grid) - top(grid.querySelector('th')) : 400;
                })(document.querySelector('.items').parentElement)
                """)
            .asDouble();
    page.inspect("fixed-header");
    assertTrue(Math.abs(offset) < 3, "the header moved by " + offset);
  }

  void sortAndChooseColumns() {
    List<String> prices = List.of(LARGE + "2", "10", LARGE + "1", "-3", "9.5", "-20");
    for (int i = 0; i < prices.size(); i++) {
      set(i + 2, "price", "{'N':'" + prices.get(i) + "'}");
    }
    search("limit=7").see("7 returned").click("Sort by price").see("sorted by price");
    assertEquals("7,5,6,3,4,2,1", column("n"));
    page.click("Sort by price").inspect("sorted");
    assertEquals("2,4,3,6,5,7,1", column("n"));
    page.click("Sort by price").gone("sorted by");
    assertEquals("1,2,3,4,5,6,7", column("n"));
    page.click("Sort by n").click("Sort by n").click("Next page").see("item 14");
    assertEquals("14,13,12,11,10,9,8", column("n"));

    page.click("First page").see("price").click("Columns").click("Show name").inspect("columns");
    page.submit("Apply").see("1 more attribute not shown").click("Collections").click("Items");
    page.see("50 returned");
    assertEquals("Columns,pk,n,price", page.drive("headers").asText());
    page.click("Columns").fill("Find an attribute", "RAR").gone("item 1").click("Show rare");
    page.submit("Apply");
    assertEquals("Columns,pk,n,price,rare", page.drive("headers").asText());
    page.click("Columns").click("Automatic").submit("Apply").see("item 1");
  }

  void editCells() {
    search("limit=3").see("3 returned").click("Sort by n").click("Sort by n");
    page.drive("focusCell", "n", 1);
    page.press("ArrowUp", 38, false).press("ArrowRight", 39, false).press("Enter", 13, false);
    assertEquals("item 3", page.value("Value of name"));
    set(3, "price", "{'N':'11'}");
    page.type("<b>third</b>").inspect("cell-editor");
    page.answer("confirm", false, () -> page.press("Escape", 27, false));
    page.press("Enter", 13, false).see("Saved a · 3").drive("closed");
    assertEquals("<b>third</b>", focused());
    assertEquals("<b>third</b>", get(3).at("/name/S").asText());
    assertEquals("11", get(3).at("/price/N").asText());

    page.drive("doubleClickCell", "price", 0);
    page.fill("Value of price", "ten").click("Save").see("price must be a number");
    page.fill("Value of price", "12").click("Save").see("changed or deleted").submit("Cancel");
    page.drive("doubleClickCell", "price", 2);
    page.fill("Value of price", "7").submit("Save");
    assertEquals("7", get(1).at("/price/N").asText());
    page.drive("doubleClickCell", "price", 2);
    page.submit("Remove attribute");
    assertFalse(get(1).has("price"));
    assertEquals("10," + LARGE + "2,", column("price"));

    page.drive("doubleClickCell", "price", 2);
    page.press("Enter", 13, false).drive("closed");
    assertFalse(get(1).has("price"));

    page.click("Sort by name").drive("doubleClickCell", "name", 0);
    page.fill("Value of name", "last").submit("Save");
    assertEquals("last,item 1,item 2", column("name"));
  }

  void editExpiryAsADate() {
    call("UpdateTimeToLive", "'TimeToLiveSpecification':{'Enabled':true,'AttributeName':'until'}");
    set(1, "until", "{'N':'" + seconds("2091-02-03T04:05:06") + "'}");
    set(2, "until", "{'N':'" + seconds("2091-02-03T04:05:06") + "000'}");
    page.click("Collections");
    search("limit=3").see("2091-02-03 04:05:06").see("not a time in seconds");
    page.drive("doubleClickCell", "until", 0);
    assertEquals("2091-02-03T04:05:06", page.value("until as local time"));
    page.fill("until as local time", "2092-03-04T05:06:07").inspect("expiry").submit("Save");
    page.see("2092-03-04 05:06:07").inspect("saved");
    assertEquals(seconds("2092-03-04T05:06:07"), get(1).at("/until/N").asLong());
  }

  private long seconds(String localTime) {
    return page.evaluate("new Date('" + localTime + "') / 1000").asLong();
  }
}
