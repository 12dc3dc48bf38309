package dev.partita.conformance.migrate;

import static dev.partita.conformance.migrate.Migrator.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plans, refusals before the start, and {@code --once}. */
class SingleCopyTest extends MigrationFixture {
  @Test
  void aPlanChangesNothing() {
    String table = filled("", 2);
    assertContains(migrator.run(1, "start", options("--dry-run", table)), "has no stream");
    assertContains(
        migrator.run(0, "start", options("--dry-run", "--enable-stream", table)),
        "about 10 items",
        "duration: at least",
        "cost on AWS: $",
        "a stream is enabled",
        "dynamodb:GetRecords");
    assertContains(migrator.run(1, "start", options(table)), "add --enable-stream");
    assertFalse(source.describe(table).get("LatestStreamArn").isThere());
    assertFalse(target.describe(table).isThere());
  }

  @Test
  void aSlowPlanNamesTheOptionThatLiftsTheBudget() {
    String table = "t-" + UUID.randomUUID();
    source.create(
        table, "", ",'ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':1}");
    source.put(table, "large", 1, ",'v':{'S':'" + "x".repeat(400_000) + "'}");
    assertContains(
        migrator.run(0, "start", options("--dry-run", "--once", table)),
        "the read budget is the limit",
        "--read-units");
  }

  @Test
  void unsuitableTargetsAreRefused() {
    String table = filled("NEW_IMAGE", 1);
    assertContains(
        migrator.run(1, "start", Migrator.between(source, source, table)), "the same table");
    String other = target.create("");
    target.put(other, "p", 1, "");
    assertContains(migrator.run(1, "start", options(table + "=" + other)), "already has items");
    target.call(
        "CreateTable",
        "{'TableName':'%s','BillingMode':'PAY_PER_REQUEST',"
            + "'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],"
            + "'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}]}",
        table);
    target.awaitActive(table);
    assertContains(migrator.run(1, "start", options(table)), "lacks the key [p:S, s:N]");
    assertContains(migrator.run(1, "start", options("absent")), "there is no table absent");
    assertContains(migrator.run(1, "status"), "there is no migration");
  }

  @Test
  void wrongOptionsAreRefused() throws IOException {
    for (String wrong :
        List.of(
            "--export=lake",
            "--export=s3://lake/../x",
            "--drop=v",
            "--parallel=0",
            "--read-share=101",
            "--from-streams=x",
            "a/b",
            "abc=abc")) {
      migrator.run(2, "start", options(wrong, "abc"));
    }
    for (String wrong :
        List.of("--hash=v", "--sample=0", "--sample=0.001", "--enable-stream", "--allow-unseen")) {
      migrator.run(2, "start", options("--once", wrong, "abc"));
    }
    migrator.run(2, "start", options("--once", "--export=s3://lake", "--drop=v", "abc"));
    assertContains(migrator.run(2, "start", "--to=127.0.0.1:8000"), "begins with http://");
    Files.writeString(Files.createDirectory(migrator.state).resolve("thesis.tex"), "");
    assertContains(migrator.run(1, "start", options("abc")), "has other files");
  }

  @Test
  void vectorIndexesAreCopied() {
    String table = source.create("");
    source.call(
        "UpdateTable",
        "{'TableName':'%s','AttributeDefinitions':[{'AttributeName':'t','AttributeType':'S'}],"
            + "'VectorIndexUpdates':[{'Create':{'IndexName':'near','Dimensions':1,"
            + "'VectorAttribute':{'AttributeName':'e'},'DistanceFunction':'DOT_PRODUCT',"
            + "'SearchSchema':[{'AttributeName':'t','SearchSchemaElementType':'INLINE_FILTER'}],"
            + "'Projection':{'ProjectionType':'ALL'}}}]}",
        table);
    Patience.await(
        "the index is active",
        () -> source.describe(table).get("VectorIndexes").json().contains("ACTIVE"));
    source.call(
        "PutItem",
        "{'TableName':'%s','Item':{'p':{'S':'a'},'s':{'N':'1'},'e':{'L':[{'N':'3'}]}}}",
        table);
    migrator.run(0, "start", options("--once", table));
    String search = "{'TableName':'%s','IndexName':'near','TopK':1,'SearchVector':[{'N':'2'}]}";
    assertContains(target.call("SearchVectors", search, table).json(), "\"Score\":6");
  }

  @Test
  void aCopyIsCompleteAndCanBeVerified() {
    String table = filled("", 30);
    source.enableExpiry(table);
    assertContains(migrator.run(0, "start", options("--once", table)), "150 items");
    source.assertEqual(table, target);
    assertTrue(target.expires(table));
    assertFalse(source.describe(table).get("LatestStreamArn").isThere());
    migrator.run(0, "verify");
    source.delete(table, "p1", 1);
    assertContains(migrator.run(4, "verify"), "diverged, surplus: {\"p\":{\"S\":\"p1\"}");
    assertContains(migrator.run(0, "status"), "finished", "150 items");
  }

  @Test
  void aSampleHasWholeCollections() {
    String table = filled("", 100);
    migrator.run(0, "start", options("--once", "--sample=30", table));
    Map<String, Long> sizes =
        target.items(table).keySet().stream()
            .collect(
                Collectors.groupingBy(key -> key.replaceFirst("/.*", ""), Collectors.counting()));
    assertEquals(Set.of(5L), Set.copyOf(sizes.values()));
    assertTrue(sizes.size() > 10 && sizes.size() < 55, sizes.toString());
    assertContains(migrator.run(1, "verify"), "cannot be verified");
  }

  @Test
  @Tag("slow")
  void unmaskedValuesReachNeitherTheTargetNorTheDisk() throws Exception {
    String table = source.create("");
    for (int item = 0; item < 40; item++) {
      source.put(
          table,
          "secret" + item / 2,
          item,
          ",'card':{'S':'secret'},'home':{'M':{'street':{'S':'secret'},"
              + "'city':{'S':'Bonn'}}},'pad':{'S':'"
              + "x".repeat(4_000)
              + "'}");
    }
    String key = "--hash-key=" + Files.writeString(directory.resolve("key"), "0123456789abcdef");
    assertContains(
        migrator.run(1, "start", options("--once", "--drop=crad", table)),
        "has the attribute crad");
    assertContains(
        migrator.run(1, "start", options("--once", "--drop=p", table)), "cannot be dropped");
    migrator.launch(
        "start",
        options(
            "--once",
            "--drop=card",
            "--hash=p",
            "--hash=home.street",
            key,
            "--read-units=1",
            table));
    migrator.awaitTable(status -> status.get("Items").number().signum() > 0);
    migrator.kill();
    try (Stream<Path> files = Files.walk(migrator.state)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertFalse(Files.readString(file).contains("secret"), file.toString());
      }
    }
    assertContains(migrator.run(0, "start", "--read-units=1000"), "40 items");
    Map<String, Object> items = target.items(table);
    assertEquals(40, items.size());
    assertEquals(
        20, items.keySet().stream().map(each -> each.replaceFirst("/.*", "")).distinct().count());
    assertFalse(items.toString().matches("(?s).*(secret|card).*"));
    assertContains(items.toString(), "city={S=Bonn}");
  }
}
