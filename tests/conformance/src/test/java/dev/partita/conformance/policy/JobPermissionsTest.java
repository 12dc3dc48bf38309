package dev.partita.conformance.policy;

import static dev.partita.conformance.policy.Account.TABLES;
import static dev.partita.conformance.policy.Account.allow;
import static dev.partita.conformance.policy.Account.when;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import dev.partita.conformance.policy.Account.User;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Imports, exports and bulk puts can do only what their caller's policies allow. */
@ExtendWith(SharedAccount.class)
class JobPermissionsTest {
  private static final String DYNAMODB = allow("*", "*");
  private static final String ITEM = "{\"Item\":{\"pk\":{\"S\":\"%s\"}}}\n";

  private final Account account;
  private final String table;
  private final Path bucket;
  private int imports;

  /** A job of a kind such as Import. */
  private record Job(Account account, String kind, String arn) {
    JsonNode await(Predicate<JsonNode> condition) {
      Patience.await(arn, () -> condition.test(describe()));
      return describe();
    }

    private JsonNode describe() {
      return account
          .administrator
          .allowed("Describe" + kind, "{'%sArn':'%s'}".formatted(kind, arn))
          .elements()
          .next();
    }

    private JsonNode end() {
      return await(job -> job.has("EndTime"));
    }

    void completes() {
      JsonNode job = end();
      assertEquals("COMPLETED", job.path(kind + "Status").asText(), job::toString);
    }

    void fails(String code, String part) {
      JsonNode job = end();
      assertEquals(code, job.path("FailureCode").asText(), job::toString);
      assertTrue(job.path("FailureMessage").asText().contains(part), job::toString);
    }

    void lacks(String action) {
      fails("S3AccessDenied", "is not authorized to perform: s3:" + action);
    }
  }

  /** The bucket has the name of the table. */
  JobPermissionsTest(Account account) throws IOException {
    this.account = account;
    this.table = account.table("S");
    this.bucket = account.bucket(table);
    Files.createDirectories(bucket.resolve("in/payroll"));
    Files.writeString(bucket.resolve("in/open.json"), ITEM.formatted("open"));
    Files.writeString(bucket.resolve("in/payroll/secret.json"), ITEM.formatted("secret"));
  }

  private String s3(String effect, String action, String path, String... conditions) {
    return "{'Effect':'%s','Action':'s3:%s','Resource':'arn:aws:s3:::%s'%s}"
        .formatted(effect, action, table + path, conditions.length == 0 ? "" : "," + conditions[0]);
  }

  private Job start(User user, String operation, String kind, String request) {
    return new Job(account, kind, user.allowed(operation, request).findPath(kind + "Arn").asText());
  }

  private Job load(User user, String prefix) {
    return start(
        user,
        "ImportTable",
        "Import",
        """
        {'S3BucketSource':{'S3Bucket':'%s','S3KeyPrefix':'%s'},'InputFormat':'DYNAMODB_JSON',
         'TableCreationParameters':{'TableName':'%s-%d','BillingMode':'PAY_PER_REQUEST',
          'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'}],
          'AttributeDefinitions':[{'AttributeName':'pk','AttributeType':'S'}]}}
        """
            .formatted(table, prefix, table, ++imports));
  }

  private Job export(User user, String prefix) {
    return start(
        user,
        "ExportTableToPointInTime",
        "Export",
        "{'TableArn':'%s','S3Bucket':'%s','S3Prefix':'%s'}"
            .formatted(TABLES + table, table, prefix));
  }

  private Job bulkPut(User user, String target, String prefix) {
    return start(
        user,
        "StartBulkPutItems",
        "BulkOperation",
        """
        {'TableName':'%s','ClientToken':'%s','MaxWriteRequestUnits':1024,
         'InputS3Configuration':{'S3Bucket':'%s','S3KeyPrefix':'%s','InputFormat':'DYNAMODB_JSON'},
         'OutputS3Configuration':{'S3Bucket':'%s','S3KeyPrefix':'out','OutputType':['ERROR']}}
        """
            .formatted(target, target, table, prefix, table));
  }

  @Test
  void anImportListsAndReadsAsItsCaller() {
    String keys =
        """
        'Condition':{'ForAnyValue:StringEquals':{'aws:CalledVia':'dynamodb.amazonaws.com'},
         'StringEquals':{'aws:CalledViaFirst':'dynamodb.amazonaws.com','aws:ViaAWSService':'true',
          'aws:CalledViaLast':'dynamodb.amazonaws.com','s3:ResourceAccount':'%s',
          'aws:SourceIp':'127.0.0.1'}}
        """
            .formatted(Account.ID);
    String list = s3("Allow", "ListBucket", "", when("StringLike", "s3:prefix", "in*"));
    String read = s3("Allow", "GetObject", "/in/*.json", keys);
    User fenced = account.user(DYNAMODB);
    assertEquals(
        List.of(),
        account.replacePolicy(fenced, DYNAMODB, list, read, s3("Deny", "*", "/*/payroll/*")));
    Job unlisted = load(account.user(DYNAMODB, read), "in");
    Job unread = load(account.user(DYNAMODB, list), "in");
    Job outside = load(fenced, "out");
    Job enclosing = load(fenced, "in");
    load(fenced, "in/open").completes();
    assertEquals(1, account.count(table + "-" + imports));
    unlisted.lacks("ListBucket");
    unread.lacks("GetObject");
    outside.lacks("ListBucket");
    enclosing.lacks("GetObject on resource: arn:aws:s3:::" + table + "/in/payroll/secret.json");
  }

  @Test
  void anExportWritesAsItsCaller() {
    account.administrator.allowed(
        "UpdateContinuousBackups",
        "{'TableName':'%s','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}"
            .formatted(table));
    String encrypted = when("StringEquals", "s3:x-amz-server-side-encryption", "AES256");
    User user = account.user(DYNAMODB, s3("Allow", "PutObject", "/own/*", encrypted));
    Job foreign = export(user, "other");
    export(user, "own").completes();
    foreign.lacks("PutObject");
    assertFalse(Files.exists(bucket.resolve("other")));
  }

  @Test
  @Tag("slow")
  void aBulkPutActsAsItsCallerUntilItLosesThePermission() throws IOException {
    String list = s3("Allow", "ListBucket", "");
    String read = s3("Allow", "GetObject", "/*");
    String write = s3("Allow", "PutObject", "/out/*");
    String unchanged = account.table("S");
    // At its limited rate, this takes longer than the test waits.
    Files.writeString(bucket.resolve("endless.json"), ITEM.formatted("a").repeat(400_000));
    User demoted = account.user(DYNAMODB, list, read, write);
    User disabled = account.user(DYNAMODB, list, read, write);
    Job complete =
        bulkPut(account.user(allow("*", TABLES + table), list, read, write), table, "in/");
    Job unread = bulkPut(account.user(DYNAMODB, list, write), unchanged, "in/");
    Job unreported = bulkPut(account.user(DYNAMODB, list, read), account.table("S"), "in/");
    Job ofDemoted = bulkPut(demoted, account.table("S"), "endless");
    Job ofDisabled = bulkPut(disabled, account.table("S"), "endless");
    account.iam("delete-user", Map.of("UserName", disabled.name));
    ofDemoted.await(job -> job.path("ProcessedItemCount").asInt() > 0);
    account.replacePolicy(demoted, list, read, write);

    ofDemoted.fails("DynamoDBAccessDeniedException", "dynamodb:BulkPutItems");
    assertTrue(ofDisabled.end().path("FailureMessage").asText().contains("token included"));
    complete.completes();
    assertEquals(2, account.count(table));
    unread.lacks("GetObject");
    assertEquals(0, account.count(unchanged));
    unreported.lacks("PutObject");
  }
}
