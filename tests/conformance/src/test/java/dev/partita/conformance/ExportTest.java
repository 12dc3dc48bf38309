package dev.partita.conformance;

import static dev.partita.conformance.TransferFixture.ARN;
import static dev.partita.conformance.TransferFixture.exportOf;
import static dev.partita.conformance.TransferFixture.importOf;
import static dev.partita.conformance.TransferFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.client.JsonTree;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.dynamodb.model.ExportConflictException;
import software.amazon.awssdk.services.dynamodb.model.ExportDescription;
import software.amazon.awssdk.services.dynamodb.model.ExportSummary;

@ExtendWith(TransferFixture.Shared.class)
class ExportTest {
  private static final String EXPORT = "ExportTableToPointInTime";
  private static final String REQUEST = "{'TableArn':'" + ARN + "table/@T','S3Bucket':'lake'";

  private final TransferFixture jobs;
  private final String table;

  ExportTest(TransferFixture jobs) {
    this.jobs = jobs;
    this.table = Tables.withPartitionKey(jobs.sdk());
  }

  @Test
  void anExportOfEveryTypeIsImportedUnchanged() throws Exception {
    jobs.put(
        table,
        """
        {'p':{'S':'é\\n😀'},'n':{'N':'-1.5E-100'},'b':{'B':'AQID'},'null':{'NULL':true},
        'a b':{'L':[{'BOOL':false},{'M':{'e':{'S':''}}}]},'ss':{'SS':['a','b']},
        'ns':{'NS':['600','0']},'bs':{'BS':['AA==']}}\
        """);
    jobs.withRecovery(table);
    for (String format : List.of("DYNAMODB_JSON", "ION")) {
      jobs.put(table, "{'p':{'S':'" + format + "'},'large':{'S':'" + "x".repeat(400_000) + "'}}");
      Set<JsonTree> expected = jobs.items(table);
      String arn = jobs.start(exportOf(table).exportFormat(format));
      jobs.put(table, "{'p':{'S':'after " + format + "'}}");
      ExportDescription export = jobs.awaitExport(arn);
      assertEquals(expected.size(), jobs.exported(export).size());
      String copy = Tables.name();
      String data = export.exportManifest().replace("manifest-summary.json", "data/");
      assertNull(
          jobs.run(importOf(copy, data).inputFormat(format).inputCompressionType("GZIP"))
              .failureMessage());
      assertTrue(expected.equals(jobs.items(copy)), format);
    }
  }

  @Test
  void anEmptyTableHasTheLayoutOfAws() throws Exception {
    ExportDescription export = jobs.run(exportOf(jobs.withRecovery(table)).s3Prefix(null));
    assertEquals(List.of(), jobs.exported(export));
    assertNull(export.exportType());
    assertEquals(
        "FULL_EXPORT",
        jobs.sdk()
            .listExports(list -> list.tableArn(export.tableArn()))
            .exportSummaries()
            .getFirst()
            .exportTypeAsString());
    String folder = "AWSDynamoDB/" + export.exportArn().replaceAll(".*/", "") + "/";
    assertEquals(0, Files.size(jobs.bucket().resolve(folder + "_started")));
    assertEquals(
        """
        {"version":"2020-06-30","exportArn":"%s","startTime":"T","endTime":"T","tableArn":"%s",\
        "tableId":"%s","exportTime":"T","s3Bucket":"lake","s3Prefix":null,\
        "s3SseAlgorithm":"AES256","s3SseKmsKeyId":null,\
        "manifestFilesS3Key":"%smanifest-files.json","billedSizeBytes":0,"itemCount":0,\
        "outputFormat":"DYNAMODB_JSON"}\
        """
            .formatted(export.exportArn(), export.tableArn(), export.tableId(), folder),
        Files.readString(jobs.bucket().resolve(folder + "manifest-summary.json"))
            .replaceAll("[-\\d]{10}T[:\\d]{8}\\.\\d{3}Z", "T"));
    JsonTree file = json(jobs.lines(folder + "manifest-files.json").getFirst());
    assertEquals("FjvgqIxwymKf1RbbqtrZag==", file.get("md5Checksum").text());
    assertTrue(file.get("dataFileS3Key").text().matches(folder + "data/[a-z2-7]{26}\\.json\\.gz"));
  }

  @Test
  void aFullExportAndItsIncrementsReproduceTheTable() throws Exception {
    Random random = new Random(Seeds.next("ExportTest"));
    jobs.withRecovery(table);
    List<Instant> times = new ArrayList<>();
    List<Set<JsonTree>> states = new ArrayList<>();
    for (int window = 0; window < 3; window++) {
      for (int write = 0; write < 40; write++) {
        String key = "{'p':{'S':'" + random.nextInt(20) + "'}";
        if (random.nextInt(3) == 0) {
          jobs.call("DeleteItem", "{'TableName':'" + table + "','Key':" + key + "}}");
        } else {
          jobs.put(table, key + ",'n':{'N':'" + random.nextInt() + "'}}");
        }
      }
      states.add(jobs.items(table));
      // The writes must not share a millisecond with the boundary.
      Patience.pause();
      times.add(jobs.shift("15m"));
      Patience.pause();
    }
    Map<JsonTree, JsonTree> copy = new HashMap<>();
    for (String line : jobs.exported(jobs.run(exportOf(table).exportTime(times.getFirst())))) {
      copy.put(json(line).get("Item").get("p"), json(line).get("Item"));
    }
    assertEquals(states.getFirst(), Set.copyOf(copy.values()));
    for (int window = 1; window < 3; window++) {
      apply(times.get(window - 1), times.get(window), copy);
      assertEquals(states.get(window), Set.copyOf(copy.values()));
    }
    List<String> ion = increment(times.getFirst(), times.getLast(), "NEW_IMAGE", "ION");
    assertTrue(ion.getFirst().startsWith("$ion_1_0 {Record:{Keys:{p:"), ion.getFirst());
    assertFalse(ion.toString().contains("OldImage"));
    assertTrue(Files.isDirectory(jobs.bucket().resolve(table + "/AWSDynamoDB/data")));
  }

  private void apply(Instant from, Instant to, Map<JsonTree, JsonTree> copy) throws Exception {
    for (String line : increment(from, to, null, null)) {
      JsonTree change = json(line);
      JsonTree key = change.get("Keys").get("p");
      JsonTree image = change.get("NewImage");
      JsonTree before = image.isThere() ? copy.put(key, image) : copy.remove(key);
      assertEquals(before == null ? null : before.value(), change.get("OldImage").value(), line);
      assertTrue(before != null || image.isThere(), line);
      assertTrue(
          writeMillis(line) >= from.toEpochMilli() && writeMillis(line) < to.toEpochMilli(), line);
    }
  }

  private static long writeMillis(String line) {
    return Long.parseLong(json(line).get("Metadata").get("WriteTimestampMicros").get("N").text())
        / 1000;
  }

  private List<String> increment(Instant from, Instant to, String view, String format)
      throws Exception {
    return jobs.exported(
        jobs.run(
            exportOf(table)
                .exportFormat(format)
                .exportType("INCREMENTAL_EXPORT")
                .incrementalExportSpecification(
                    s -> s.exportFromTime(from).exportToTime(to).exportViewType(view))));
  }

  @Test
  void aWriteOnTheBoundaryBelongsToTheLaterPeriod() throws Exception {
    jobs.withRecovery(table);
    Instant start = jobs.shift("1m");
    jobs.shift("20m");
    Patience.pause();
    jobs.put(table, "{'p':{'S':'a'}}");
    Patience.pause();
    jobs.shift("20m");
    List<String> all = increment(start, null, null, null);
    Instant written = Instant.ofEpochMilli(writeMillis(all.getFirst()));
    assertEquals(List.of(), increment(start, written, null, null));
    assertEquals(all, increment(written, null, null, null));
  }

  @Test
  void aFilterSelectsItemsAndAttributes() throws Exception {
    String sorted = jobs.withRecovery(Tables.withSortKey(jobs.sdk()));
    for (int n = 0; n < 10; n++) {
      jobs.put(sorted, "{'p':{'S':'%d'},'s':{'N':'%d'},'n':{'N':'%d'}}".formatted(n % 2, n, n));
    }
    String filter =
        """
        {'KeyConditionExpression':'p = :p AND s > :s','FilterExpression':'#n < :n',
        'ProjectionExpression':'#n','ExpressionAttributeNames':{'#n':'n'},
        'ExpressionAttributeValues':{':p':{'S':'1'},':s':{'N':'3'},':n':{'N':'7'}}}\
        """;
    String request = REQUEST.replace("@T", sorted) + ",'FilterSpecification':" + filter + "}";
    JsonTree started = jobs.call(EXPORT, request).get("ExportDescription");
    assertEquals(json(filter), started.get("FilterSpecification"));
    assertEquals(
        List.of("{\"Item\":{\"n\":{\"N\":\"5\"}}}"),
        jobs.exported(jobs.awaitExport(started.get("ExportArn").text())));
    new Refusals(jobs.raw(), sorted)
        .invalidWith(EXPORT, request.replace("#n <", "s <"), "non-primary key")
        .invalidWith(EXPORT, request.replace("p = :p", "p > :p"), "key condition")
        .verify();
  }

  @Test
  void tokensLastEightHoursAndExportsOutliveTheirTable() throws Exception {
    var request = exportOf(jobs.withRecovery(table)).clientToken(table).s3Bucket("absent");
    ExportDescription failed = jobs.run(request);
    assertEquals("S3NoSuchBucket", failed.failureCode());
    assertEquals(failed.exportArn(), jobs.start(request));
    assertThrows(ExportConflictException.class, () -> jobs.start(request.s3Bucket("lake")));
    jobs.shift("8h");
    jobs.put(table, "{'p':{'S':'a'}}");
    String second = jobs.start(request);
    var pages = jobs.sdk().listExportsPaginator(r -> r.tableArn(failed.tableArn()).maxResults(1));
    assertEquals(
        List.of(List.of(second), List.of(failed.exportArn())),
        pages.stream()
            .map(page -> page.exportSummaries().stream().map(ExportSummary::exportArn).toList())
            .toList());
    jobs.sdk().deleteTable(r -> r.tableName(table));
    Tables.awaitGone(jobs.sdk(), table);
    assertEquals(1, jobs.exported(jobs.awaitExport(second)).size());
    assertEquals(List.of(), pages.iterator().next().exportSummaries());
  }

  @Test
  void invalidRequestsAreRejected() {
    String specification = ",'IncrementalExportSpecification':{}}";
    String incremental = REQUEST + ",'ExportType':'INCREMENTAL_EXPORT'";
    String arn = ARN + "table/@T/export/01796115600250-5f0c11ab";
    String describe = "{'ExportArn':'" + arn + "'}";
    String notFound = "400 ExportNotFoundException: Export not found: ";
    new Refusals(jobs.raw(), table)
        .invalidWith(EXPORT, "{'TableArn':'@T','S3Bucket':'lake'}", "tableArn is not a valid ARN")
        .invalidWith(
            EXPORT,
            REQUEST.replace("lake", "a".repeat(100_000) + "!") + "}",
            "less than or equal to 255")
        .invalidWith(EXPORT, REQUEST + ",'ExportTime':1e30}", "not a valid time")
        .invalidWith(EXPORT, REQUEST + ",'S3SseKmsKeyId':'k'}", "KMS Key Id is not supported")
        .invalidWith(EXPORT, REQUEST + specification, "Export Type expected to be Incremental")
        .invalidWith(
            EXPORT,
            REQUEST + ",'ExportType':'FULL_EXPORT'" + specification,
            "Full Export , Incremental")
        .invalidWith(EXPORT, incremental + "}", "Incremental Export Specification expected")
        .invalidWith(EXPORT, incremental + specification, "ExportFromTime must be provided")
        .invalidWith(EXPORT, REQUEST + ",'FilterSpecification':{}}", "can not be empty")
        .error(
            EXPORT,
            REQUEST.replace("@T", "absent") + "}",
            "400 TableNotFoundException: Table not found: " + ARN + "table/absent")
        .error(
            EXPORT,
            REQUEST + "}",
            "400 PointInTimeRecoveryUnavailableException: Point in time recovery is not enabled"
                + " for table '@T'")
        .error("DescribeExport", describe, notFound + "Export not found: " + arn)
        .error("DescribeExport", describe.replace("east", "west"), notFound + "Invalid export arn")
        .error(
            "DescribeExport",
            describe.replace(":000", ":111"),
            "400 AccessDeniedException: Access is denied")
        .invalid("DescribeExport", describe.replace("/export", "/import"), "Invalid Export ARN")
        .invalid(
            "ListExports", "{'NextToken':'x'}", "Invalid Request: Provided nextToken is invalid: x")
        .verify();
  }

  @Test
  void invalidTimesAreRejected() {
    long now = jobs.shift("30h").getEpochSecond();
    jobs.withRecovery(table);
    String invalid = "400 InvalidExportTimeException: ";
    String period = invalid + "Incremental export period ";
    String length =
        invalid + "Difference between export period from time and export period to time is ";
    new Refusals(jobs.raw(), table)
        .error(
            EXPORT,
            period(0, now),
            period + "from time cannot be less than the table creation time : " + Instant.EPOCH)
        .error(
            EXPORT,
            period(now, 2 * now),
            period
                + "to time cannot be greater than the current time : "
                + Instant.ofEpochSecond(2 * now))
        .error(
            EXPORT,
            period(now, now),
            period
                + "from time should not be greater or equal to incremental export period to time")
        .error(EXPORT, period(now - 899, now), length + "less than 15 minutes")
        .error(EXPORT, period(now - 86_401, now), length + "greater than 24 hours")
        .error(
            EXPORT,
            period(now - 900, now),
            period + "must lie within the point in time recovery window, without a gap")
        .error(EXPORT, REQUEST + ",'ExportTime':1}", invalid + "Export Time is invalid")
        .error(EXPORT, REQUEST + ",'ExportTime':1e10}", invalid + "Export Time is invalid")
        .verify();
  }

  private static String period(long from, long to) {
    return REQUEST
        + ",'ExportType':'INCREMENTAL_EXPORT','IncrementalExportSpecification':"
        + "{'ExportFromTime':%d,'ExportToTime':%d}}".formatted(from, to);
  }
}
