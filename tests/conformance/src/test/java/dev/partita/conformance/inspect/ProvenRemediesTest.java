package dev.partita.conformance.inspect;

import static dev.partita.conformance.inspect.Application.json;
import static dev.partita.conformance.inspect.Application.key;
import static dev.partita.conformance.inspect.Application.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.ServerProcess;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Every remedy that is marked as proven holds when it is applied. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProvenRemediesTest {
  private static final int CASES = Integer.getInteger("partita.remedies.cases", 40);
  private static final int FIRST_SEED = Integer.getInteger("partita.remedies.seed", 1);

  private ServerProcess server;
  private RawClient client;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = ServerProcess.start(directory, "--inspect", "--durability=async");
    client = new RawClient(server.address());
  }

  @AfterAll
  void stop() {
    client.close();
    server.close();
  }

  @Test
  void noProvenRemedyIsWrong() {
    Map<String, Integer> statuses = new TreeMap<>();
    Map<GeneratedCase.Trap, Integer> provenByTrap = new EnumMap<>(GeneratedCase.Trap.class);
    for (int seed = FIRST_SEED; seed < FIRST_SEED + CASES; seed++) {
      json(client.postToAdmin("requests/clear", "{}"));
      GeneratedCase generated = new GeneratedCase(client, seed);
      generated.run();
      JsonNode finding = finding(generated.table);
      String status = finding.path("Status").asText("no finding");
      statuses.merge(status, 1, Integer::sum);
      try {
        if (status.equals("proven")) {
          provenByTrap.merge(generated.trap(), 1, Integer::sum);
          check(generated, finding.get("Remedy"));
        } else if (status.equals("needs-preparation")) {
          checkNeed(generated, finding.get("Remedy"));
        }
      } catch (AssertionError wrong) {
        throw new AssertionError(
            "seed " + seed + ": " + wrong.getMessage() + "\n" + finding, wrong);
      }
      json(client.post("DeleteTable", "{'TableName':'" + generated.table.table() + "'}"));
    }
    System.out.println("Remedies by status: " + statuses + "; proven by trap: " + provenByTrap);
    assertTrue(statuses.getOrDefault("proven", 0) >= CASES / 4, statuses.toString());
    if (CASES >= 40) {
      assertEquals(
          GeneratedCase.Trap.values().length, provenByTrap.size(), provenByTrap.toString());
    }
  }

  private static JsonNode finding(Application table) {
    return table.report("Advice", "Subject").stream()
        .filter(each -> each.get("Rule").asText().matches("scan|filter"))
        .findFirst()
        .orElse(json("{}"));
  }

  private static void check(GeneratedCase generated, JsonNode remedy) {
    RemedyCheck check = new RemedyCheck(generated.table);
    check.apply(remedy);
    assertFalse(remedy.get("Runs").isEmpty());
    remedy.get("Runs").forEach(check::compare);
    for (JsonNode index : check.describe().path("GlobalSecondaryIndexes")) {
      if (index
          .get("IndexName")
          .equals(remedy.at("/UpdateTable/GlobalSecondaryIndexUpdates/0/Create/IndexName"))) {
        assertEquals(remedy.get("AddedStorageBytes"), index.get("IndexSizeBytes"));
      }
    }
    generated.writes.forEach(write -> json(generated.send(write)));
    // The remedy must also hold for values that no request has had.
    for (int shift = 1; shift < GeneratedCase.VALUES; shift++) {
      ObjectNode run = remedy.get("Runs").get(0).deepCopy();
      run.remove(List.of("UnitsBefore", "UnitsAfter"));
      Map<JsonNode, JsonNode> others = new HashMap<>();
      for (int number = 0; number < GeneratedCase.VALUES; number++) {
        others.put(
            json(generated.value("a", number).replace('\'', '"')),
            json(generated.value("a", (number + shift) % GeneratedCase.VALUES).replace('\'', '"')));
      }
      replace(run, others);
      check.compare(run);
    }
  }

  private static void replace(JsonNode tree, Map<JsonNode, JsonNode> others) {
    JsonNode other = others.get(tree);
    if (other == null) {
      tree.forEach(child -> replace(child, others));
    } else {
      ((ObjectNode) tree).setAll((ObjectNode) other);
    }
  }

  /** A preparation of the writes is asked for exactly if one of them fails without it. */
  private static void checkNeed(GeneratedCase generated, JsonNode remedy) {
    RemedyCheck check = new RemedyCheck(generated.table);
    check.apply(remedy);
    remedy.get("Runs").forEach(check::compare);
    assertEquals(
        remedy.get("Preparations").toString().contains("would have failed"),
        generated.writes.stream().anyMatch(write -> generated.send(write).status() == 400));
  }

  @Test
  void theCheckCatchesPlantedRemedies() {
    Application table = new Application(client, "planted").create();
    table.fill(200, n -> key("p", n) + text("a", n % 5) + text("b", n));
    table.call(
        "Query",
        "'KeyConditionExpression':'pk = :p','FilterExpression':'a IN (:x, :y) AND b <>"
            + " :x','ScanIndexForward':false,"
            + "'ExpressionAttributeValues':{':p':{'S':'p'},':x':{'S':'1'},':y':{'S':'2'}}");
    JsonNode remedy = finding(table).get("Remedy");
    RemedyCheck check = new RemedyCheck(table);
    check.apply(remedy);
    check.compare(remedy.at("/Runs/0"));
    Map<String, Consumer<ObjectNode>> plants =
        Map.of(
            "count", run -> run.withArray("Requests").remove(1),
            "order", run -> run.putArray("SortBy"),
            "items", run -> ((ObjectNode) run.at("/Requests/0")).put("ProjectionExpression", "sk"),
            "units after", run -> run.put("UnitsAfter", 0.25));
    plants.forEach((fault, plant) -> {
      ObjectNode run = remedy.at("/Runs/0").deepCopy();
      plant.accept(run);
      assertTrue(
          assertThrows(AssertionError.class, () -> check.compare(run))
              .getMessage()
              .startsWith(fault),
          fault);
    });
  }
}
