package dev.partita.conformance.migrate;

import static dev.partita.conformance.migrate.Migrator.assertContains;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.ServerCluster;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A migration loses no protection of its source unless the user accepts that. */
@Tag("slow")
class MigrationOmissionsTest extends MigrationFixture {
  private static final String RECOVERY =
      "{'TableName':'%s','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}";
  private static final String PROTECTION = "{'TableName':'%s','DeletionProtectionEnabled':true}";

  @Test
  void aTargetWithoutAnObjectStoreFailsThePlanAndTheCutOver() throws Exception {
    var host = new ServerCluster.Host("127.0.0.1", Map.of("PARTITA_OBJECT_STORE", ""));
    try (ServerCluster cluster = ServerCluster.start(List.of(host), directory)) {
      Site storeless = new Site(cluster.nodes().getFirst().address());
      String table = filled("NEW_IMAGE", 1);
      source.enableExpiry(table);
      migrator.follow(Migrator.between(source, storeless, table));
      source.call("UpdateContinuousBackups", RECOVERY, table);
      String loss = "left out: " + table + ": point-in-time recovery";
      String[] plan = Migrator.between(source, storeless, "--dry-run", table + "=Other");
      assertContains(migrator.run(1, "start", plan), loss, "Set object-store");
      assertContains(migrator.run(1, "finish", "--dry-run"), loss, "would block");
      assertContains(migrator.run(1, "finish", "--quiet-period=1"), loss);
      assertFalse(storeless.expires(table));
      assertContains(migrator.run(0, "finish", "--quiet-period=1", "--accept-omissions"), loss);
      assertTrue(storeless.expires(table));
    }
  }

  @Test
  void finishRefusesOnlyWhatStartHasNotAccepted() throws Exception {
    String table = filled("NEW_IMAGE", 1);
    source.call("UpdateContinuousBackups", RECOVERY, table);
    migrator.run(0, "start", options("--dry-run", table));
    source.call("UpdateTable", "{'TableName':'%s','SSESpecification':{'Enabled':true}}", table);
    assertContains(migrator.run(1, "start", options("--dry-run", table)), "the KMS key");
    assertContains(migrator.run(1, "start", options(table)), "--accept-omissions");
    assertFalse(target.describe(table).isThere());
    migrator.follow(options("--accept-omissions", table));
    source.call("UpdateTable", PROTECTION, table);
    assertContains(migrator.run(1, "finish", "--quiet-period=1"), "deletion protection");
    target.call("UpdateTable", PROTECTION, table);
    migrator.run(0, "finish", "--dry-run");
    assertContains(migrator.run(0, "finish", "--quiet-period=1"), "enabled point-in-time recovery");
  }

  @Test
  void anExistingTargetIsComparedWithTheSource() {
    String table = "t-" + UUID.randomUUID();
    source.create(
        table,
        "",
        ",'BillingMode':'PAY_PER_REQUEST','Tags':[{'Key':'team','Value':'a'}],"
            + "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_IMAGE'}");
    String arn = source.describe(table).get("TableArn").text();
    source.call("UpdateTable", PROTECTION, table);
    String policy =
        "{'Version':'2012-10-17','Statement':[{'Effect':'Allow','Principal':{'AWS':'000000000000'},"
            + "'Action':'dynamodb:GetItem','Resource':'%s'}]}".formatted(arn);
    source.call(
        "PutResourcePolicy",
        "{'ResourceArn':'%s','Policy':'%s'}",
        arn,
        policy.replace("'", "\\\""));
    String stream = source.describe(table).get("LatestStreamArn").text();
    source.call(
        "PutResourcePolicy",
        "{'ResourceArn':'%s','Policy':'%s'}",
        stream,
        policy.replace(arn, stream).replace("GetItem", "GetRecords").replace("'", "\\\""));
    String copy = target.create("KEYS_ONLY");
    assertContains(
        migrator.run(1, "start", options("--dry-run", table + "=" + copy)),
        "deletion protection",
        "the tag team",
        "the resource policy",
        "the stream's resource policy",
        "the stream view type NEW_IMAGE");
    target.enableExpiry(copy);
    assertContains(
        migrator.run(1, "start", options("--dry-run", "--accept-omissions", table + "=" + copy)),
        "has time to live");
  }
}
