package dev.partita.conformance.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;

/** Scenarios for the screens that create, change and delete tables. */
final class TableScreens {
  private final Page page;
  private final String table;

  /** Creates a provisioned table with a global and a local index through the form. */
  TableScreens(Page page, String table) {
    this.page = page;
    this.table = table;
    page.go("/tables").click("Create table").fill("Table name", table).fill("Partition key", "id");
    page.fill("Sort key (optional)", "at").fill("Sort key type", "N");
    page.fill("Capacity mode", "PROVISIONED").fill("Read units", "7").click("Add global index");
    page.fill("Index name", "byOwner").fill("Index partition key", "owner");
    page.inspect("create-table").click("Add local index");
    page.fill("Index name", "bySize").fill("Index sort key", "at").click("Create");
    page.see("cannot be both N and S").fill("Index sort key", "size").submit("Create");
    page.see("No items");
    JsonNode created = describe();
    assertEquals(7, created.at("/ProvisionedThroughput/ReadCapacityUnits").asInt());
    assertEquals("byOwner", created.at("/GlobalSecondaryIndexes/0/IndexName").asText());
    assertEquals("size", created.at("/LocalSecondaryIndexes/0/KeySchema/1/AttributeName").asText());
  }

  private JsonNode describe() {
    return page.call("DescribeTable", "{'TableName':'" + table + "'}").path("Table");
  }

  private void put(String id) {
    page.call(
        "PutItem",
        "{'TableName':'%s','Item':{'id':{'S':'%s'},'at':{'N':'1'}}}".formatted(table, id));
  }

  private void awaitActive() {
    Patience.await(
        "the table and its indexes are active",
        () -> !describe().toString().matches(".*\"(Table|Index)Status\":\"[A-Z]+ING\".*"));
  }

  void changeAndDelete() {
    page.click("Settings")
        .click("Change capacity")
        .fill("byOwner: Write units", "9")
        .submit("Save");
    page.see("7 read, 9 write units");
    awaitActive();
    page.click("Change capacity").fill("Capacity mode", "PAY_PER_REQUEST");
    page.fill("Maximum read units", "500").submit("Save").see("On demand");
    assertEquals(500, describe().at("/OnDemandThroughput/MaxReadRequestUnits").asInt());
    awaitActive();
    page.click("Enable stream").fill("Records contain", "KEYS_ONLY").submit("Enable");
    page.see("Keys only");
    awaitActive();
    page.click("Enable time to live").fill("Attribute", "expires").submit("Enable");
    page.see("Disable time to live").see("expires").inspect("settings");

    page.click("Indexes").click("Create index").fill("Index name", "byColor");
    page.fill("Index partition key", "color").fill("Projection", "INCLUDE");
    page.fill("Attributes, separated by commas", "a, b").submit("Create").see("a, b");
    awaitActive();
    page.inspect("indexes").click("Delete").see("Delete index").submit("Delete");
    Patience.await(
        "one index is left", () -> describe().path("GlobalSecondaryIndexes").size() == 1);
    awaitActive();

    page.click("Tables").see(table).inspect("tables").click(table);
    page.click("Settings").click("Protect").see("Remove protection");
    String disabled =
        "[...document.querySelectorAll('button:disabled')].map(b => b.innerText) + ''";
    assertTrue(page.evaluate(disabled).asText().contains("Empty table,Delete table"));
    page.click("Remove protection").click("Delete table");
    page.fill("Type " + table + " to confirm", "other").inspect("delete-table");
    assertFalse(
        page.evaluate("document.querySelector('dialog .danger').matches(':enabled')").asBoolean());
    // The screen's next poll closes the dialog. The late response must not change the address.
    page.drive("hold", "DeleteTable");
    page.fill("Type " + table + " to confirm", table).submit("Delete");
    page.go("/tables/" + table).see("There is no table " + table).drive("release");
    assertEquals("#/tables/" + table, page.evaluate("location.hash").asText());
  }

  void backUpAndRestore() {
    put("first");
    page.click("Backups").see("No backups").click("Create backup").fill("Backup name", "nightly");
    page.submit("Create").see("Available").click("Enable recovery").submit("Enable");
    page.see("Latest restorable time").inspect("backups");
    put("second");
    double chosen = (System.currentTimeMillis() + 1) / 1000.0;
    String local =
        page.evaluate("import('/console/ui/format.js').then(f => f.localIso(" + chosen + "))")
            .asText();
    page.click("Restore").fill("New table name", table + "-copy").submit("Restore");
    page.see("1 returned of 1 read").see("first");
    put("third");

    page.go("/tables/" + table + "/backups").click("Restore to a time");
    page.fill("New table name", table + "-now").submit("Restore").see("3 returned of 3 read");
    page.go("/tables/" + table + "/backups").click("Restore to a time");
    page.fill("New table name", table + "-then").fill("Restore to", "chosen");
    page.see("Restorable from ").fill("Local time", "2001-01-01T00:00").click("Restore");
    String range = page.drive("alert").asText();
    assertTrue(
        range.matches("(?s).*\\d \\d\\d:\\d\\d:.*") && !range.matches("(?s).*\\dZ.*"), range);
    page.submit("Cancel").click("Restore to a time");
    page.fill("New table name", table + "-then").fill("Restore to", "chosen");
    // The field drops trailing zeros.
    page.fill("Local time", local.replaceFirst("(:00)?\\.000$|0+$", "")).inspect("restore");
    page.submit("Restore").see("2 returned of 2 read").see("second");
    page.go("/backups").see("nightly").inspect("all-backups").click("Delete").submit("Delete");
    page.gone("nightly");
  }
}
