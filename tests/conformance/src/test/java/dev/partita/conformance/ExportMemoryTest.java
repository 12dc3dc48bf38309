package dev.partita.conformance;

import static dev.partita.conformance.Values.item;
import static dev.partita.conformance.Values.string;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ExportDescription;
import software.amazon.awssdk.services.dynamodb.model.ExportStatus;

/** An export with the heap of {@code --memory 256M}. */
@Tag("slow")
class ExportMemoryTest {
  @Test
  void itemsThatExpandToManyMegabytesAreExported(@TempDir Path directory) throws IOException {
    Path store = directory.resolve("store");
    Files.createDirectories(store.resolve("lake"));
    try (ServerProcess server =
            ServerProcess.start(
                directory.resolve("data"),
                // Unlike other variables, it overrides the command line.
                Map.of("_JAVA_OPTIONS", "-Xmx96m"),
                "--memory=256M",
                "--object-store=" + store);
        DynamoDbClient client = SdkClients.of(server.address())) {
      String table = Tables.withPartitionKey(client);
      // 400 KB as an item, 18 MB as JSON.
      AttributeValue numbers =
          AttributeValue.fromL(Collections.nCopies(136_000, AttributeValue.fromN("1E125")));
      for (int key = 0; key < 6; key++) {
        var item = item("p", string("k" + key), "v", numbers);
        client.putItem(r -> r.tableName(table).item(item));
      }
      new Backups(client).enableRecovery(table, 1);
      String tableArn = client.describeTable(r -> r.tableName(table)).table().tableArn();
      String arn =
          client
              .exportTableToPointInTime(r -> r.tableArn(tableArn).s3Bucket("lake"))
              .exportDescription()
              .exportArn();
      Supplier<ExportDescription> export =
          () -> client.describeExport(r -> r.exportArn(arn)).exportDescription();
      Patience.await(
          "the export ends", () -> export.get().exportStatus() != ExportStatus.IN_PROGRESS);
      assertEquals(6L, export.get().itemCount());
    }
  }
}
