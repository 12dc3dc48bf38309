package dev.partita.conformance.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Collections;
import java.util.List;

/** Scenarios for the views of the item editor and its protection of unsaved input. */
final class EditorScreens {
  private static final String DIGITS = "12345678901234567890123456789012345678";

  private final Page page;
  private final String table;

  /** Creates a table with the key id. */
  EditorScreens(Page page, String table) {
    this.page = page;
    this.table = table;
    call(
        "CreateTable",
        """
        'BillingMode':'PAY_PER_REQUEST','KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],
        'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}]
        """);
    page.go("/tables/" + table + "?read=strong").see("No items");
  }

  private JsonNode call(String operation, String members) {
    return page.call(operation, "{'TableName':'" + table + "'," + members + "}");
  }

  private JsonNode get(String id) {
    return call("GetItem", "'ConsistentRead':true,'Key':{'id':{'S':'" + id + "'}}").path("Item");
  }

  private static JsonNode json(String text) throws IOException {
    return Chromium.JSON.readTree(text.replace('\'', '"'));
  }

  /** The new attribute's name has the focus. */
  private Page add(String name, String type) {
    return page.click("Add attribute").type(name).fill("Type of " + name, type);
  }

  void fillInEveryType() throws IOException {
    page.click("Create item").click("Form").fill("Value of id", "all");
    add("n", "N").fill("Value of n", "1,5").click("Save").see("n must be a number");
    page.fill("Value of n", DIGITS);
    add("b", "B").fill("Value of b", "AQI=");
    add("yes", "BOOL").fill("Value of yes", "true");
    add("none", "NULL");
    add("__proto__", "M").click("Add attribute to __proto__").type("list");
    page.fill("Type of __proto__.list", "L").click("Add element to __proto__.list");
    page.fill("Value of __proto__.list[0]", " two\nlines");
    add("ss", "SS").click("Save").see("The set ss needs at least one element");
    page.click("Add element to ss").type("x").click("Add element to ss").type("x");
    page.click("Save").see("contains \"x\" twice").click("Remove ss[1]");
    add("ns", "NS").click("Add element to ns").type("-0.5");
    add("bs", "BS").click("Add element to bs").type("AQ==");
    JsonNode expected =
        json(
            """
            {'id':{'S':'all'},'n':{'N':'%s'},'b':{'B':'AQI='},'yes':{'BOOL':true},
             'none':{'NULL':true},'__proto__':{'M':{'list':{'L':[{'S':' two\\nlines'}]}}},
             'ss':{'SS':['x']},'ns':{'NS':['-0.5']},'bs':{'BS':['AQ==']}}
            """
                .formatted(DIGITS));
    page.click("DynamoDB JSON");
    assertEquals(expected, json(page.value("Item")));
    page.inspect("json-editor").click("Form").inspect("item-form").submit("Save").see("Saved all");
    assertEquals(expected, get("all"));
  }

  void keepWhatTheFormDoesNotShow() {
    String vector = String.join(",", Collections.nCopies(150, "{'N':'1'}"));
    call(
        "PutItem",
        "'Item':{'id':{'S':'big'},'crlf':{'S':'a\\r\\nb'},'vector':{'L':[%s]}}".formatted(vector));
    page.go("/tables/" + table + "?mode=query&pk=big&read=strong").see("crlf").click("Edit");
    assertEquals("\"a\\r\\nb\"", page.value("Value of crlf"));
    assertEquals("Value of id", page.evaluate("document.activeElement.ariaLabel").asText());
    page.fill("Value of crlf", "\"a\\r\\nc\"").click("150 elements").see("Show more (50 left)");
    page.fill("Value of vector[99]", "2").press("Enter", 13, true).see("Saved big");
    JsonNode saved = get("big");
    assertEquals("a\r\nc", saved.at("/crlf/S").asText());
    assertEquals("2", saved.at("/vector/L/99/N").asText());
    assertEquals(150, saved.at("/vector/L").size());
  }

  void recognizeFormats() throws IOException {
    String typed = "{\"id\":{\"S\":\"x\"},\"n\":{\"N\":\"1\"}}";
    page.click("Create item");
    for (String pasted : List.of(typed, "{\"Item\":" + typed + "}")) {
      page.click("Plain JSON").fill("Item", pasted).see("Recognized as DynamoDB JSON");
      assertEquals(json(typed), json(page.click("DynamoDB JSON").value("Item")));
    }
    page.fill("Item", "{\"id\":\"x\",\"n\":{\"N\":\"1\"}}").see("Expected a typed value");
    page.fill("Item", "{\"id\":\"x\",\"n\":1}").see("Recognized as Plain JSON");
    page.click("Plain JSON").fill("Item", "{\"id\":\"x\",\"map\":{\"S\":\"y\"}}");
    page.press("Enter", 13, true).click("Show the item").see("1 returned of 1 read");
    assertEquals(json("{'id':{'S':'x'},'map':{'M':{'S':{'S':'y'}}}}"), get("x"));
    assertEquals("x", page.value("Partition key id"));
  }

  void keepUnsavedInput() {
    String address = page.evaluate("location.hash").asText();
    page.click("Create item").drive("focus", "Item");
    page.type("draft");
    // Chromium lets a dialog refuse only one Escape in a row.
    for (int i = 0; i < 3; i++) {
      page.answer("confirm", false, () -> page.press("Escape", 27, false));
    }
    page.answer("confirm", false, () -> page.drive("back"));
    page.answer("confirm", false, () -> page.go("/tables"));
    page.answer("beforeunload", false, page::pressReload);
    assertTrue(page.value("Item").startsWith("draft{"));
    assertEquals(address, page.evaluate("location.hash").asText());

    page.answer("confirm", true, () -> page.press("Escape", 27, false)).drive("closed");
    page.click("Create item").click("Form").fill("Value of id", "draft");
    page.call("DeleteTable", "{'TableName':'" + table + "'}");
    assertEquals("draft", page.see("was deleted or replaced").value("Value of id"));
    page.answer("confirm", true, () -> page.go("/tables")).see("Create table");
  }
}
