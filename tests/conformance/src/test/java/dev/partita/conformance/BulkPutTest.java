package dev.partita.conformance;

import static dev.partita.conformance.TransferFixture.ARN;
import static dev.partita.conformance.TransferFixture.json;
import static dev.partita.conformance.TransferFixture.outcome;
import static dev.partita.conformance.TransferFixture.records;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.client.JsonTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TransferFixture.Shared.class)
class BulkPutTest {
  private static final String START = "StartBulkPutItems";

  private final TransferFixture jobs;
  private final String table;
  private final String request;

  BulkPutTest(TransferFixture jobs) {
    this.jobs = jobs;
    this.table = Tables.withGlobalIndex(jobs.sdk());
    this.request = TransferFixture.bulkOf(table);
  }

  private static String root(String arn) {
    return "out/AWSDynamoDB/BulkOperation/000000000000:" + arn.replaceAll(".*/", "");
  }

  private List<JsonTree> report(String arn, String kind) throws IOException {
    List<JsonTree> lines = new ArrayList<>();
    try (Stream<Path> files = Files.list(jobs.bucket().resolve(root(arn) + "-0/output/" + kind))) {
      for (Path file : files.sorted().toList()) {
        for (String line : jobs.lines(file.toString())) {
          lines.add(JsonTree.parse(line.getBytes(StandardCharsets.UTF_8)));
        }
      }
    }
    return lines;
  }

  private List<String> manifest(String arn) throws IOException {
    return jobs.lines(root(arn) + "/manifest-files.json").stream()
        .map(TransferFixture::json)
        .map(line -> line.get("fileProcessingStatus").text() + line.get("processedRanges").json())
        .toList();
  }

  @Test
  void writesConditionsAndErrorsAreAccountedFor() throws IOException {
    String kept = "{'p':{'S':'kept'},'v':{'N':'1'}}";
    jobs.put(table, kept);
    jobs.put(table, "{'p':{'S':'moved'},'g':{'S':'old'}}");
    jobs.write(
        table + "/a",
        """
        {'Item':{'p':{'S':'moved'},'g':{'S':'new'}},'ConditionExpression':'#g = :g',
         'ExpressionAttributeNames':{'#g':'g'},'ExpressionAttributeValues':{':g':{'S':'old'}}}
        {'Item':{'p':{'S':'kept'}},'ConditionExpression':'attribute_not_exists(p)'}
        {'Item':{'p':{'S':'x'},'g':{'N':'1'}}}
        {'Item':{'p':{'S':'y'}},'ConditionExpression':'= ='}\
        """);
    jobs.write(table + "/b", records(0, 1) + "{'Other':1}" + records(1, 2));
    String arn = jobs.startBulk(request);
    JsonTree job = jobs.awaitBulk(arn);
    assertEquals("COMPLETED_WITH_ERRORS 6 3", outcome(job));
    assertEquals(
        Set.of(json(kept), json("{'p':{'S':'moved'},'g':{'S':'new'}}"), json("{'p':{'S':'0'}}")),
        jobs.items(table));
    Patience.await(
        "the index follows",
        () -> Tables.foundByG(jobs.sdk(), table, "new").equals(List.of("moved")));
    assertEquals(
        json(
            "[{'TableName':'"
                + table
                + "','BulkPutBytes':5120,'Table':{'BulkPutBytes':3072},"
                + "'GlobalSecondaryIndexes':{'byG':{'BulkPutBytes':2048}}}]"),
        job.get("BulkOperationUsage"));
    assertEquals(List.of("FULLY_PROCESSED[[0,3]]", "PARTIALLY_PROCESSED[[0,0]]"), manifest(arn));
    assertEquals(
        List.of("2", "3", "null"),
        report(arn, "errors").stream()
            .map(line -> line.get("itemLocation").get("itemIndex").json())
            .toList());
    String unmet =
        """
        {'itemLocation':{'inputSourceArn':'arn:aws:s3:::lake/%s/a','itemIndex':1},
        'errorMessages':['The conditional request failed'],
        'newImage':{'Item':{'p':{'S':'kept'}}},'oldImage':{'Item':%s}}\
        """
            .formatted(table, kept);
    assertEquals(List.of(json(unmet)), report(arn, "condition-check-failures"));
    assertEquals(arn, jobs.startBulk(request));
    assertEquals(
        "IdempotentParameterMismatchException",
        jobs.raw().post(START, request.replace(":1024", ":2048")).errorType());
    JsonTree newest =
        jobs.call("ListBulkOperations", "{}")
            .get("BulkOperationsSummaryList")
            .elements()
            .getFirst();
    assertEquals(arn, newest.get("BulkOperationArn").text());
  }

  @Test
  void anItemMustFitTogetherWithItsRowInALocalIndex() throws IOException {
    String indexed = Tables.name();
    String keys =
        "'KeySchema':[{'AttributeName':'p','KeyType':'HASH'},"
            + "{'AttributeName':'%s','KeyType':'RANGE'}]";
    jobs.call(
        "CreateTable",
        """
        {'TableName':'%s','BillingMode':'PAY_PER_REQUEST',%s,
         'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'},
          {'AttributeName':'s','AttributeType':'S'},{'AttributeName':'l','AttributeType':'S'}],
         'LocalSecondaryIndexes':[{'IndexName':'byL','Projection':{'ProjectionType':'ALL'},%s}]}
        """
            .formatted(indexed, keys.formatted("s"), keys.formatted("l")));
    Tables.awaitActive(jobs.sdk(), indexed);
    String item = "{'Item':{'p':{'S':'a'},'s':{'S':'%s'},'v':{'S':'%s'}%s}}";
    String large = "v".repeat(210_000);
    jobs.write(
        indexed + "/a",
        item.formatted("a", large, ",'l':{'S':'a'}") + item.formatted("b", large, ""));
    String arn = jobs.startBulk(TransferFixture.bulkOf(indexed));
    assertEquals("COMPLETED_WITH_ERRORS 2 1", outcome(jobs.awaitBulk(arn)));
    assertEquals(
        json("['Item size has exceeded the maximum allowed size']"),
        report(arn, "errors").getFirst().get("errorMessages"));
    assertEquals(1, jobs.items(indexed).size());
  }

  @Test
  void aRateLimitedLoadCanBeCancelled() throws IOException {
    jobs.write(table + "/a", records(0, 300_000));
    jobs.write(table + "/b", records(0, 1));
    long start = System.nanoTime();
    String arn = jobs.startBulk(request);
    jobs.awaitBulkProgress(arn);
    assertEquals(
        "400 ResourceInUseException: Table has ongoing bulk operations",
        jobs.raw().post(START, request.replace("token-", "other-")).error());
    String cancel = "{'BulkOperationArn':'" + arn + "'}";
    assertEquals(
        "CANCELLING", jobs.call("CancelBulkOperation", cancel).get("BulkOperationStatus").text());
    JsonTree job = jobs.awaitBulk(arn);
    int written = jobs.items(table).size();
    assertEquals("CANCELLED " + written + " 0", outcome(job));
    assertTrue(written <= 1024 * (1 + (System.nanoTime() - start) / 1e9), job.json());
    assertEquals(
        List.of("PARTIALLY_PROCESSED[[0," + (written - 1) + "]]", "NOT_PROCESSED[]"),
        manifest(arn));
    new Refusals(jobs.raw(), table)
        .invalidWith("CancelBulkOperation", cancel, "already in terminal state: CANCELLED")
        .verify();
  }

  @Test
  @Tag("slow")
  void theManifestIsExactIfAnObjectDisappears() throws IOException {
    jobs.write(table + "/c", records(0, 1));
    int count = 600;
    String arn;
    // Repeats with a longer load if the deletion came too late.
    do {
      count *= 2;
      jobs.write(table + "/a", records(0, count));
      jobs.write(table + "/b", records(0, 1));
      String started = jobs.startBulk(request.replace("token-", Tables.name()));
      Patience.await(
          "the listing", () -> jobs.describeBulk(started).get("TotalInputBytes").isThere());
      Files.delete(jobs.bucket().resolve(table + "/b"));
      arn = started;
    } while (outcome(jobs.awaitBulk(arn)).equals("COMPLETED " + (count + 2) + " 0"));
    assertEquals("FAILED " + count + " 0", outcome(jobs.awaitBulk(arn)));
    assertEquals(count, jobs.items(table).size());
    assertEquals(
        List.of("FULLY_PROCESSED[[0," + (count - 1) + "]]", "NOT_AVAILABLE[]", "NOT_PROCESSED[]"),
        manifest(arn));
  }

  private String failureOf(String variant) {
    return jobs.awaitBulk(jobs.startBulk(variant.replace("token-", Tables.name())))
        .get("FailureCode")
        .text();
  }

  @Test
  void faultsOfTheStoreAndTheTableFailTheJob() throws IOException {
    jobs.write(table, "{Item:{p:'a'}}");
    assertEquals("S3NoSuchBucket", failureOf(request.replace("lake", "absent")));
    assertEquals(
        "ValidationException",
        failureOf(request.replace("DYNAMODB_JSON", "ION','InputCompressionType':'GZIP")));
    assertEquals("", failureOf(request.replace("DYNAMODB_JSON", "ION")));
    assertEquals(Set.of(json("{'p':{'S':'a'}}")), jobs.items(table));
    jobs.write(table, records(0, 300_000));
    String arn = jobs.startBulk(request);
    jobs.sdk().deleteTable(r -> r.tableName(table));
    assertEquals(
        "DynamoDBResourceNotFoundException", jobs.awaitBulk(arn).get("FailureCode").text());
  }

  @Test
  void invalidRequestsAreRejected() {
    String describe = "DescribeBulkOperation";
    String arn = ARN + "bulk-operation/01796115600250-5f0c11ab";
    new Refusals(jobs.raw(), table)
        .invalidWith(START, request.replace(":1024", ":1023"), "greater than or equal to 1024")
        .invalidWith(START, request.replace("ClientToken", "Other"), "clientToken")
        .invalidWith(START, request.replace("DYNAMODB_JSON", "CSV"), "enum value set")
        .invalidWith(START, request.replace("'out'", "'o'"), "S3KeyPrefix")
        .invalidWith(START, request.replaceAll("\\[.*]", "[]"), "OutputType cannot be empty")
        .invalidWith(
            START,
            request.replace("'out'", "'out','S3SseAlgorithm':'KMS'"),
            "S3SseKmsKeyId cannot be empty")
        .invalidWith(
            START,
            request.replace("'out'", "'out','S3SseKmsKeyId':'k'"),
            "S3SseAlgorithm is required")
        .invalid(describe, "{'BulkOperationArn':'" + ARN + "'}", "Invalid Bulk operation ARN")
        .invalid(describe, "{'BulkOperationArn':'" + arn + "x'}", "Bulk operation ARN is invalid")
        .error(
            describe,
            "{'BulkOperationArn':'" + arn + "'}",
            "400 ResourceNotFoundException: Bulk operation " + arn + " does not exist")
        .invalidWith("ListBulkOperations", "{'MaxResults':26}", "less than or equal to 25")
        .verify();
    assertEquals(
        "ResourceNotFoundException",
        jobs.raw().post(START, TransferFixture.bulkOf("absent")).errorType());
  }
}
