package dev.partita.conformance;

import static dev.partita.conformance.TransferFixture.ARN;
import static dev.partita.conformance.TransferFixture.importOf;
import static dev.partita.conformance.TransferFixture.json;
import static dev.partita.conformance.TransferFixture.outcome;
import static dev.partita.conformance.TransferFixture.records;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.client.JsonTree;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.dynamodb.model.ImportConflictException;
import software.amazon.awssdk.services.dynamodb.model.ImportSummary;
import software.amazon.awssdk.services.dynamodb.model.ResourceInUseException;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;

@ExtendWith(TransferFixture.Shared.class)
class ImportTest {
  private static final String CSV =
      """
      {'S3BucketSource':{'S3Bucket':'lake','S3KeyPrefix':'@T'},'InputFormat':'CSV',
      'InputFormatOptions':{'Csv':{'Delimiter':';','HeaderList':['p','g','note']}},
      'TableCreationParameters':{'TableName':'@T','BillingMode':'PAY_PER_REQUEST',
      'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],'AttributeDefinitions':[
      {'AttributeName':'p','AttributeType':'S'},{'AttributeName':'g','AttributeType':'N'}],
      'GlobalSecondaryIndexes':[{'IndexName':'byG','Projection':{'ProjectionType':'ALL'},
      'KeySchema':[{'AttributeName':'g','KeyType':'HASH'}]}]}}\
      """;

  private final TransferFixture jobs;
  private final String table = Tables.name();

  ImportTest(TransferFixture jobs) {
    this.jobs = jobs;
  }

  @Test
  void csvFillsTheTableAndItsIndexes() throws IOException {
    jobs.write(table, "\uFEFFa;1.50;'x;\ny'\r\nb;;007");
    String request = CSV.replace("@T", table);
    JsonTree started = jobs.call("ImportTable", request).get("ImportTableDescription");
    for (String member : List.of("TableCreationParameters", "InputFormatOptions")) {
      assertEquals(json(request).get(member), started.get(member));
    }
    assertEquals("COMPLETED 2 2 0", outcome(jobs.awaitImport(started.get("ImportArn").text())));
    assertEquals(
        Set.of(
            json("{'p':{'S':'a'},'g':{'N':'1.5'},'note':{'S':'x;\\ny'}}"),
            json("{'p':{'S':'b'},'note':{'S':'007'}}")),
        jobs.items(table));
    Patience.await(
        "the index has the item",
        () -> jobs.sdk().scan(r -> r.tableName(table).indexName("byG")).count() == 1);
  }

  @Test
  void csvHasVectorsAsListsOfNumbers() throws IOException {
    jobs.write(table, "a;1;[3, 4]");
    String index =
        "'VectorIndexes':[{'IndexName':'near','VectorAttribute':{'AttributeName':'note'},"
            + "'Dimensions':2,'DistanceFunction':'EUCLIDEAN',"
            + "'Projection':{'ProjectionType':'ALL'}}],";
    String request = CSV.replace("@T", table).replace("'BillingMode'", index + "'BillingMode'");
    JsonTree started = jobs.call("ImportTable", request).get("ImportTableDescription");
    assertEquals("COMPLETED 1 1 0", outcome(jobs.awaitImport(started.get("ImportArn").text())));
    assertEquals(
        Set.of(json("{'p':{'S':'a'},'g':{'N':'1'},'note':{'L':[{'N':'3'},{'N':'4'}]}}")),
        jobs.items(table));
  }

  @Test
  void invalidRecordsAreCountedAndTheOthersKept() throws IOException {
    jobs.write(table + "/a", records(0, 4) + "{'Item':{'q':{'S':'a'}}}" + records(4, 9));
    jobs.write(table + ".b", records(10, 15) + "{broken\n" + records(15, 19));
    var job = jobs.run(importOf(table, table));
    assertEquals("FAILED 16 14 2", outcome(job));
    assertEquals("ItemValidationError", job.failureCode());
    assertEquals(14, jobs.items(table).size());
    assertEquals(
        "FAILED 2 0 2",
        outcome(jobs.run(importOf(Tables.name(), table).inputCompressionType("ZSTD"))));
  }

  @Test
  void manyObjectsWithRepeatedKeysAreImported() throws IOException {
    for (int object = 0; object < 100; object++) {
      jobs.write(table + "/" + object, records(object, object + 2));
    }
    assertEquals("COMPLETED 200 200 0", outcome(jobs.run(importOf(table, table))));
    assertEquals(101, jobs.items(table).size());
  }

  @Test
  void aMissingBucketLeavesNoTableAndNoObjectsLeaveAnEmptyOne() {
    var failed = jobs.run(importOf(table, table).s3BucketSource(s -> s.s3Bucket("absent")));
    assertEquals("S3NoSuchBucket", failed.failureCode());
    Tables.awaitGone(jobs.sdk(), table);
    var request = importOf(table, table).clientToken(table);
    var empty = jobs.run(request);
    assertEquals("COMPLETED 0 0 0", outcome(empty));
    assertEquals(Set.of(), jobs.items(table));
    assertEquals(empty.importArn(), jobs.start(request));
    assertThrows(
        ImportConflictException.class,
        () -> jobs.start(importOf("other", table).clientToken(table)));
    assertThrows(ResourceInUseException.class, () -> jobs.start(importOf(table, table)));
    assertEquals(
        List.of(empty.importArn(), failed.importArn()),
        jobs.sdk().listImportsPaginator(r -> r.tableArn(empty.tableArn()).pageSize(1)).stream()
            .flatMap(page -> page.importSummaryList().stream())
            .map(ImportSummary::importArn)
            .toList());
  }

  @Test
  void invalidRequestsAreRejected() {
    String arn = ARN + "table/@T/import/01796115600250-5f0c11ab";
    new Refusals(jobs.raw(), table)
        .invalid(
            "ImportTable",
            CSV.replace("CSV", "ION"),
            "Invalid Request: Unsupported InputFormatOptions for the given input format: ION.")
        .invalidWith(
            "ImportTable", CSV.replace("PAY_PER_REQUEST", "PROVISIONED"), "ReadCapacityUnits")
        .invalidWith("ImportTable", CSV.replace("note", "p"), "duplicates")
        .error(
            "DescribeImport",
            "{'ImportArn':'" + arn + "'}",
            "400 ImportNotFoundException: Import not found: Import with arn: "
                + arn
                + " doesn't exist")
        .invalid("DescribeImport", "{'ImportArn':'" + ARN + "table/@T'}", "Invalid Import ARN")
        .invalidWith(
            "ListImports", "{'NextToken':'" + "0".repeat(112) + "'}", "nextToken is invalid")
        .verify();
    assertThrows(
        ResourceNotFoundException.class, () -> jobs.sdk().describeTable(r -> r.tableName(table)));
  }

  @Test
  void vectorsAreIndexedAndWrongOnesCounted() throws IOException {
    jobs.write(
        table,
        "{'Item':{'p':{'S':'a'},'e':{'L':[{'N':'3'},"
            + "{'N':'4'}]}}}\n{'Item':{'p':{'S':'b'},'e':{'L':[]}}}\n");
    String request =
        """
        {'S3BucketSource':{'S3Bucket':'lake','S3KeyPrefix':'@T'},'InputFormat':'DYNAMODB_JSON',
        'TableCreationParameters':{'TableName':'@T','BillingMode':'PAY_PER_REQUEST',
        'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],
        'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],
        'VectorIndexes':[{'IndexName':'near','VectorAttribute':{'AttributeName':'e'},'Dimensions':2,
        'DistanceFunction':'EUCLIDEAN','Projection':{'ProjectionType':'ALL'}}]}}
        """
            .replace("@T", table);
    JsonTree started = jobs.call("ImportTable", request).get("ImportTableDescription");
    assertEquals(
        json(request).get("TableCreationParameters"), started.get("TableCreationParameters"));
    assertEquals("FAILED 2 1 1", outcome(jobs.awaitImport(started.get("ImportArn").text())));
    String search =
        "{'TableName':'%s','IndexName':'near','TopK':5,'SearchVector':[{'N':'0'},{'N':'0'}]}"
            .formatted(table);
    assertEquals(
        json("{'SearchResults':[{'Item':{'p':{'S':'a'}},'Score':5.0}]}"),
        jobs.call("SearchVectors", search));
  }
}
