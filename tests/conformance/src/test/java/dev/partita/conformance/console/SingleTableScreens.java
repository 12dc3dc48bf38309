package dev.partita.conformance.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A single-table design as ElectroDB writes it, with 20 attributes in an item. */
record SingleTableScreens(Page page) {
  private static final List<String> ENTITIES = List.of("model", "evaluation", "training");

  private static String put(String owner, int number) {
    return """
    {'PutRequest':{'Item':{'pk':{'S':'profile_%1$s'},'sk':{'S':'model_Zq7hT2kLx9Pw%2$03d#%3$s'},
     '__edb_e__':{'S':'%3$s'},'__edb_v__':{'S':'1'},'gsi1pk':{'S':'$league#status_ready'},
     'gsi1sk':{'S':'$%3$s_1#createdat_2026-03-14'},'%3$sScore':{'N':'%2$d.5'},
     'assets':{'M':{'log':{'S':'s3://league-assets/logs/%2$d/simulation.log'}}},
     'artifact':{'S':'s3://league-assets/models/Zq7hT2kLx9Pw%2$03d/model.tar.gz'},
     'createdAt':{'S':'2026-03-14T09:26:53.589Z'},'updatedAt':{'S':'2026-03-15T11:02:07.114Z'},
     'description':{'S':'Follows the centre line, and slows before sharp turns'},
     'name':{'S':'racer-%2$d'},'phase':{'S':'READY'},'laps':{'N':'3'},'cloned':{'BOOL':false},
     'owner':{'S':'%1$s'},'track':{'S':'forest'},'sensors':{'SS':['camera','lidar']},
     'version':{'N':'%2$d'}}}}
    """
        .formatted(owner, number / 3, ENTITIES.get(number % 3));
  }

  SingleTableScreens create() {
    page.call(
        "CreateTable",
        """
        {'TableName':'League','BillingMode':'PAY_PER_REQUEST',
         'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'},
           {'AttributeName':'sk','KeyType':'RANGE'}],
         'AttributeDefinitions':[{'AttributeName':'pk','AttributeType':'S'},
           {'AttributeName':'sk','AttributeType':'S'}]}
        """);
    for (String owner : List.of("ada", "grace", "edsger")) {
      String puts =
          IntStream.range(0, 18).mapToObj(n -> put(owner, n)).collect(Collectors.joining(","));
      page.call("BatchWriteItem", "{'RequestItems':{'League':[" + puts + "]}}");
    }
    return this;
  }

  private int countVisible(String selector) {
    return page.evaluate(
            """
            [...document.querySelectorAll('%s')].map(each => each.getBoundingClientRect())
              .filter(box => box.bottom <= innerHeight && box.right <= innerWidth).length
            """
                .formatted(selector))
        .asInt();
  }

  void fitAndFoldCollections() {
    page.go("/tables/League/collections").see("18 items").inspect("single-table-collections");
    int visible = countVisible("td.attributes");
    assertTrue(visible >= 15, visible + " items are visible");
    page.click("Fold all").gone("racer-0").click("Items of the collection").see("racer-0");
    assertEquals(18, page.evaluate("document.querySelectorAll('td.attributes').length").asInt());
  }

  void chooseAnEntity() {
    page.go("/tables/League/items").see("50 returned").inspect("single-table-items");
    String top = "document.querySelector('.items').getBoundingClientRect().top";
    assertTrue(page.evaluate(top).asInt() < 320, page.evaluate(top).toString());
    page.fill("Entity", "training").gone("modelScore").inspect("single-table-entity");
    assertEquals(
        "Columns,pk,sk,cloned,laps,name,owner,phase,track,trainingScore,version,artifact,"
            + "createdAt,description,updatedAt,assets,sensors,__edb_e__,__edb_v__,gsi1pk,gsi1sk",
        page.drive("headers").asText());
    page.drive("doubleClickCell", "name", 0);
    page.fill("Value of name", "renamed").submit("Save").fill("Entity", "").see("modelScore");
    assertTrue(page.drive("column", "name").asText().startsWith("racer-0,racer-0,renamed,"));
    page.fill("Entity", "training").click("Next page").see("4 returned").gone("modelScore");
  }
}
