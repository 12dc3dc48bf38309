package dev.partita.conformance.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Starts each kind of bulk job on one set of items, and checks its result against them. */
public final class BulkJobs {
  private static final int BATCH_BYTES = 1 << 20;

  private final Api api;
  private final String capacity;
  private final Map<String, Integer> items = new TreeMap<>();

  /** Calls DynamoDB. Apostrophes in a request mean quotes. */
  public interface Api {
    JsonNode call(String operation, String request);
  }

  /** A job's resource, and how to tell that it is complete. */
  public record Job(String name, String describe, String request, String complete) {
    /** The last segment of the name, if that is an ARN. */
    public String id() {
      return name.substring(name.lastIndexOf('/') + 1);
    }
  }

  /**
   * Jobs on the table {@code source}.
   *
   * @param partitions of each table and index
   */
  public BulkJobs(Api api, int partitions) {
    this.api = api;
    this.capacity =
        "'ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':%d}"
            .formatted(partitions * 1_000 - 1);
  }

  private String definition(String table) {
    return """
    {'TableName':'%s','AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],
    'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],%s}\
    """
        .formatted(table, capacity);
  }

  /** Creates the source with items that do not compress, and enables its recovery. */
  public void fill(int count, int itemBytes) {
    api.call("CreateTable", definition("source"));
    await(table("source"));
    Random random = new Random(1);
    byte[] noise = new byte[itemBytes];
    while (items.size() < count) {
      List<String> puts = new ArrayList<>();
      while (items.size() < count && puts.size() < Math.min(25, BATCH_BYTES / itemBytes)) {
        random.nextBytes(noise);
        String key = "item" + items.size();
        String value = Base64.getEncoder().encodeToString(noise);
        items.put(key, value.hashCode());
        puts.add("{'PutRequest':{'Item':{'p':{'S':'%s'},'v':{'B':'%s'}}}}".formatted(key, value));
      }
      String batch = "{'RequestItems':{'source':" + puts + "}}";
      Patience.await(
          "a batch is written",
          () -> api.call("BatchWriteItem", batch).path("UnprocessedItems").isEmpty());
    }
    api.call(
        "UpdateContinuousBackups",
        "{'TableName':'source',"
            + "'PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}");
  }

  private static Job table(String name) {
    return new Job(
        name, "DescribeTable", "{'TableName':'" + name + "'}", "\"TableStatus\":\"ACTIVE\"");
  }

  public Job backUp() {
    String arn =
        api.call("CreateBackup", "{'TableName':'source','BackupName':'daily'}")
            .at("/BackupDetails/BackupArn")
            .asText();
    return new Job(arn, "DescribeBackup", "{'BackupArn':'" + arn + "'}", "\"AVAILABLE\"");
  }

  /** Waits for a backup, and starts its restore. */
  public Job restore(Job backup, String table) {
    await(backup);
    api.call(
        "RestoreTableFromBackup",
        "{'BackupArn':'%s','TargetTableName':'%s'}".formatted(backup.name, table));
    return table(table);
  }

  public Job export() {
    String table = describe(table("source")).at("/Table/TableArn").asText();
    String arn =
        api.call("ExportTableToPointInTime", "{'TableArn':'" + table + "','S3Bucket':'lake'}")
            .at("/ExportDescription/ExportArn")
            .asText();
    return new Job(arn, "DescribeExport", "{'ExportArn':'" + arn + "'}", "EndTime");
  }

  /** Waits for an export, checks its count, and starts its import. */
  public Job importFrom(Job export, String table) {
    JsonNode ended = await(export);
    assertEquals(items.size(), ended.at("/ExportDescription/ItemCount").asInt(), ended::toString);
    String arn =
        api.call(
                "ImportTable",
                """
                {'S3BucketSource':{'S3Bucket':'lake','S3KeyPrefix':'AWSDynamoDB/%s/data/'},
                'InputFormat':'DYNAMODB_JSON','InputCompressionType':'GZIP',
                'TableCreationParameters':%s}\
                """
                    .formatted(export.id(), definition(table)))
            .at("/ImportTableDescription/ImportArn")
            .asText();
    return new Job(table, "DescribeImport", "{'ImportArn':'" + arn + "'}", "EndTime");
  }

  /** Adds an index of all attributes to a table. */
  public Job backfill(String table) {
    api.call(
        "UpdateTable",
        """
        {'TableName':'%s','AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],
        'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'copy',%s,
        'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],
        'Projection':{'ProjectionType':'ALL'}}}]}\
        """
            .formatted(table, capacity));
    return new Job(table, "DescribeTable", table(table).request, "\"IndexStatus\":\"ACTIVE\"");
  }

  public JsonNode describe(Job job) {
    return api.call(job.describe, job.request);
  }

  public boolean isComplete(Job job) {
    return describe(job).toString().contains(job.complete);
  }

  public JsonNode await(Job job) {
    Operator.await(() -> job.complete + " in " + describe(job), () -> isComplete(job));
    return describe(job);
  }

  /** Waits for a restore, an import or a backfill, whose table or index must have the items. */
  public void assertItems(Job job) {
    JsonNode ended = await(job);
    for (JsonNode imported : ended.findValues("ImportedItemCount")) {
      assertEquals(items.size(), imported.asInt(), ended::toString);
    }
    String members =
        "{'TableName':'%s',%s"
            .formatted(
                job.name,
                job.complete.contains("Index") ? "'IndexName':'copy'" : "'ConsistentRead':true");
    Map<String, Integer> found = new TreeMap<>();
    for (String start = ""; start != null; ) {
      JsonNode page = api.call("Scan", members + start + "}");
      for (JsonNode item : page.required("Items")) {
        found.put(item.at("/p/S").asText(), item.at("/v/B").asText().hashCode());
      }
      JsonNode last = page.get("LastEvaluatedKey");
      start = last == null ? null : ",'ExclusiveStartKey':" + last;
    }
    assertEquals(items, found, job.name);
  }

  /** Frees the quota of a table. */
  public void delete(String table) {
    api.call("DeleteTable", table(table).request);
  }
}
