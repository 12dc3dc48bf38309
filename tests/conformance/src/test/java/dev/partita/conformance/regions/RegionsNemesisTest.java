package dev.partita.conformance.regions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.client.JsonTree;
import dev.partita.conformance.Patience;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills linked servers and cuts, pauses and delays their links while all regions write. Afterwards
 * the replicas must be equal, and no acknowledged write may be lost.
 */
@Tag("slow")
class RegionsNemesisTest {
  private static final List<String> REGIONS = List.of("us-east-1", "eu-west-1", "ap-south-1");
  private static final String TABLE = "nemesis";
  private static final String ABSENT = "absent";
  private static final int KEYS = 25;
  private static final int WRITES_PER_FAULT = 100;

  private final AtomicLong acknowledged = new AtomicLong();
  private volatile boolean isOver;
  private LinkedProcesses servers;

  @Test
  void replicasConvergeWithoutLosingAWrite(@TempDir Path directory) throws IOException {
    long seed = Seeds.next("RegionsNemesisTest");
    int clusterSize = Integer.getInteger("partita.regions.nodes", 0);
    try (LinkedProcesses linked = new LinkedProcesses(directory, REGIONS, clusterSize)) {
      servers = linked;
      servers.start();
      createTable();
      List<CompletableFuture<Map<String, Set<String>>>> writers = new ArrayList<>();
      for (String region : REGIONS) {
        Random random = new Random(seed + region.hashCode());
        writers.add(
            CompletableFuture.supplyAsync(() -> write(region, random), Thread.ofPlatform()::start));
      }
      try {
        harm(new Random(seed));
      } finally {
        isOver = true;
      }
      Map<String, Set<String>> possible = new TreeMap<>();
      writers.forEach(writer -> possible.putAll(writer.join()));
      check(possible);
    }
  }

  private void createTable() throws IOException {
    String home = REGIONS.getFirst();
    servers.call(
        home,
        "CreateTable",
        Map.of(
            "TableName",
            TABLE,
            "BillingMode",
            "PAY_PER_REQUEST",
            "KeySchema",
            List.of(Map.of("AttributeName", "pk", "KeyType", "HASH")),
            "AttributeDefinitions",
            List.of(Map.of("AttributeName", "pk", "AttributeType", "S"))));
    for (int node = 0; node < servers.size(); node++) {
      int asked = node;
      Patience.await(
          () -> status(asked),
          () -> status(asked).contains("Links") && !status(asked).contains("false"));
    }
    awaitActive(home);
    for (String region : REGIONS.subList(1, REGIONS.size())) {
      List<?> updates = List.of(Map.of("Create", Map.of("RegionName", region)));
      servers.call(home, "UpdateTable", Map.of("TableName", TABLE, "ReplicaUpdates", updates));
      awaitActive(region);
      awaitActive(home);
    }
  }

  private String status(int node) {
    return servers.admin(node, "regions", "").text();
  }

  private void awaitActive(String region) {
    Patience.await(
        () -> region + " is not active: " + status(0) + servers.output(),
        () -> {
          try {
            JsonTree table =
                servers.call(region, "DescribeTable", Map.of("TableName", TABLE)).get("Table");
            return table.get("TableStatus").is("ACTIVE")
                && table.get("Replicas").elements().stream()
                    .allMatch(replica -> replica.get("ReplicaStatus").is("ACTIVE"));
          } catch (IOException notYet) {
            return false;
          }
        });
  }

  /** Returns the values that each key of this writer alone may have in the end. */
  private Map<String, Set<String>> write(String region, Random random) {
    Map<String, Set<String>> possible = new HashMap<>();
    for (int turn = 0; !isOver; turn++) {
      // Keys that are never written again show a lost write that a later one would hide.
      String key =
          switch (random.nextInt(3)) {
            case 0 -> "shared" + random.nextInt(KEYS);
            case 1 -> region + random.nextInt(KEYS);
            default -> region + "-once" + turn;
          };
      String value = random.nextInt(4) == 0 ? ABSENT : region + turn;
      int padding = !key.contains("once") && random.nextInt(10) == 0 ? 409_000 : 100;
      Set<String> values = possible.computeIfAbsent(key, _ -> new HashSet<>(Set.of(ABSENT)));
      try {
        send(region, key, value, padding);
        // An acknowledged write supersedes the earlier ones whose outcome is unknown.
        values.clear();
        acknowledged.incrementAndGet();
      } catch (IOException unknown) {
        Patience.pause();
      }
      values.add(value);
      Patience.pause();
    }
    possible.keySet().removeIf(key -> key.startsWith("shared"));
    return possible;
  }

  private void send(String region, String key, String value, int padding) throws IOException {
    Map<String, Object> item = new HashMap<>(Map.of("pk", Map.of("S", key)));
    if (value.equals(ABSENT)) {
      servers.call(region, "DeleteItem", Map.of("TableName", TABLE, "Key", item));
    } else {
      item.put("v", Map.of("S", value));
      item.put("padding", Map.of("S", "x".repeat(padding)));
      servers.call(region, "PutItem", Map.of("TableName", TABLE, "Item", item));
    }
  }

  private void harm(Random random) {
    long seconds = Long.getLong("partita.regions.seconds", 15);
    long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    int crashes = 0;
    for (int fault = 0; crashes == 0 || System.nanoTime() < end; fault++) {
      int node = random.nextInt(servers.size());
      if (fault % 3 == 2) {
        // In turn, which is also a rolling restart of a cluster.
        servers.crash(crashes++ % servers.size());
      } else {
        List<String> others = new ArrayList<>(REGIONS);
        others.remove(servers.region(node));
        String state =
            List.of("'cut'", "'paused'", "'delayed','Delay':'50ms'", "'up'").get(random.nextInt(4));
        setLink(node, others.get(random.nextInt(others.size())), state);
      }
      if (fault % 3 == 1) {
        // Ages the streams, whose records would otherwise keep a large backlog from overflowing.
        int aged = random.nextInt(servers.size());
        RawClient.Answer answer = servers.admin(aged, "test-controls/shift-clock", "{'By':'25h'}");
        assertTrue(answer.status() == 200 || answer.status() == 503, answer.text());
      }
      long goal = acknowledged.get() + WRITES_PER_FAULT;
      Patience.await("writes go on", () -> acknowledged.get() >= goal);
    }
    for (int node = 0; node < servers.size(); node++) {
      for (String to : REGIONS) {
        if (!to.equals(servers.region(node))) {
          setLink(node, to, "'up'");
        }
      }
    }
    System.out.println(crashes + " crashes, " + acknowledged + " acknowledged writes");
  }

  private void setLink(int node, String to, String state) {
    String body = "{'From':'%s','To':'%s','State':%s}".formatted(servers.region(node), to, state);
    Patience.await(
        () -> servers.admin(node, "test-controls/link", body).text(),
        () -> servers.admin(node, "test-controls/link", body).status() == 200);
  }

  private void check(Map<String, Set<String>> possible) {
    Patience.await(() -> "not converged: " + status(0) + servers.output(), this::isIdentical);
    Map<String, String> first = items(REGIONS.getFirst());
    REGIONS.forEach(region -> assertEquals(first, items(region), region));
    possible.forEach((key, values) ->
        assertTrue(
            values.contains(first.getOrDefault(key, ABSENT)),
            () -> key + " is " + first.get(key) + " instead of " + values));
    List<String> output = servers.output();
    assertEquals(List.of(), output.stream().filter(line -> line.contains(" ERROR ")).toList());
    System.out.println(
        output.stream().filter(line -> line.contains("Resynchronising")).count() + " resyncs");
  }

  private boolean isIdentical() {
    String from = "";
    do {
      RawClient.Answer answer =
          servers.admin(0, "regions/verify", "{'TableName':'" + TABLE + "'" + from + "}");
      if (answer.status() != 200) {
        return false;
      }
      JsonNode slice = TestRegions.parse(answer.text());
      assertEquals(0, slice.path("Diverged").asInt(), answer.text());
      if (slice.path("Lagging").asInt() > 0) {
        return false;
      }
      from = slice.has("Next") ? ",'From':" + slice.get("Next") : "";
    } while (!from.isEmpty());
    return true;
  }

  private Map<String, String> items(String region) {
    Map<String, Object> request =
        new HashMap<>(
            Map.of("TableName", TABLE, "ConsistentRead", true, "ProjectionExpression", "pk, v"));
    Map<String, String> items = new TreeMap<>();
    JsonTree page;
    do {
      try {
        page = servers.call(region, "Scan", request);
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
      for (JsonTree item : page.get("Items").elements()) {
        items.put(item.get("pk").get("S").text(), item.get("v").get("S").text());
      }
      request.put("ExclusiveStartKey", page.get("LastEvaluatedKey"));
    } while (page.get("LastEvaluatedKey").isThere());
    return items;
  }
}
