package dev.partita.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.backup.transfer.FileFormat;
import dev.partita.backup.transfer.JobState;
import dev.partita.backup.transfer.S3Location;
import dev.partita.backup.transfer.load.LoadInput;
import dev.partita.backup.transfer.load.LoadPass;
import dev.partita.backup.transfer.load.LoadProgress;
import dev.partita.backup.transfer.load.LoadTarget;
import dev.partita.engine.group.ItemWrite;
import dev.partita.engine.group.PlantedRecords;
import dev.partita.engine.index.IndexDefinition;
import dev.partita.engine.index.ProjectedAttributes;
import dev.partita.engine.item.ItemKeys;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.LocalIndex;
import dev.partita.engine.metadata.MemoryNode;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.itemfile.Compression;
import dev.partita.itemfile.FileRecord;
import dev.partita.itemfile.RecordReader;
import dev.partita.model.AttributeType;
import dev.partita.model.Item;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.model.KeyType;
import dev.partita.model.api.ProjectionType;
import dev.partita.storage.format.ItemKeyFormat;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A load that fails within an object accounts for every record that it wrote. */
class FailedLoadTest {
  @TempDir Path store;
  @AutoClose private MemoryBackups backups;
  private Path input;

  @BeforeEach
  void start() throws Exception {
    backups = new MemoryBackups(store);
    input = Files.createDirectory(store.resolve("lake")).resolve("items");
  }

  private static String record(Object partitionKey) {
    return "{\"Item\":{\"p\":{\"S\":\"" + partitionKey + "\"},\"c\":{\"N\":\"1\"}}}\n";
  }

  private String call(String operation, String request) {
    return new String(backups.send(operation, request).body(), UTF_8);
  }

  private static String member(String response, String name) {
    return response.replaceFirst(".*\"" + name + "\":\"?([^\",}]*).*", "$1");
  }

  /** The status, the failure code, and the counts of processed and failed records. */
  private String bulkPut(String table, String outputBucket) throws Exception {
    String started =
        call(
            "StartBulkPutItems",
            """
            {'TableName':'%s','ClientToken':'token',
             'InputS3Configuration':{'S3Bucket':'lake','S3KeyPrefix':'items',
              'InputFormat':'DYNAMODB_JSON'},
             'OutputS3Configuration':{'S3Bucket':'%s','OutputType':['ERROR']}}
            """
                .formatted(table, outputBucket));
    String arn = "{'BulkOperationArn':'" + member(started, "BulkOperationArn") + "'}";
    backups.node.serviceClock.shift(Duration.ofSeconds(3));
    MemoryBackups.await(() -> call("DescribeBulkOperation", arn).contains("EndTime"));
    String job = call("DescribeBulkOperation", arn);
    return Stream.of("BulkOperationStatus", "FailureCode", "ProcessedItemCount", "FailedItemCount")
        .map(name -> member(job, name))
        .collect(Collectors.joining(" "));
  }

  @Test
  void aReportCannotBeWritten() throws Exception {
    Files.writeString(input, record("a") + record(""));
    assertEquals("FAILED S3NoSuchBucket 2 1", bulkPut("orders", "absent"));
  }

  @Test
  void anItemCollectionIsFull() throws Exception {
    KeySchema byValue =
        new KeySchema(
            MemoryNode.KEY.partitionKey(), new KeyAttribute("v", KeyType.RANGE, AttributeType.N));
    LocalIndex index =
        new LocalIndex(
            new IndexDefinition(
                "byV", 1, byValue, new ProjectedAttributes(ProjectionType.KEYS_ONLY, List.of())));
    TableDescriptor table =
        backups.node.create("indexed", 1, new DerivedData(List.of(index), List.of(), null));
    try (RecordReader reader =
        RecordReader.json(new ByteArrayInputStream(record("full").getBytes(UTF_8)), false)) {
      byte[] key = ItemKeys.ofItem(table, ((FileRecord.Put) reader.next()).item());
      backups.node.stores.forEach(group ->
          PlantedRecords.collectionBytes(group, ItemKeyFormat.collectionPrefix(key), 1L << 40));
    }
    Files.writeString(input, record("a") + record("full"));
    assertEquals(
        "FAILED DynamoDBItemCollectionSizeLimitExceededException 2 1", bulkPut("indexed", "lake"));
  }

  @Test
  void theObjectCannotBeReadToItsEnd() throws Exception {
    int count = 20_000;
    Files.writeString(
        input,
        IntStream.range(0, count).mapToObj(FailedLoadTest::record).collect(Collectors.joining()));
    TruncatingTarget target = new TruncatingTarget();
    LoadPass pass =
        new LoadPass(
            backups.service,
            JobState.started("job", backups.table(), 1),
            new LoadInput(
                new S3Location("lake", null, "items", null, null),
                FileFormat.DYNAMODB_JSON,
                Compression.NONE),
            backups.table(),
            LoadProgress.NONE,
            target);
    assertThrows(IOException.class, pass::run);
    assertTrue(target.writes > 0 && target.writes < count, () -> target.writes + " writes");
    assertEquals(target.writes, target.stored.total().records());
  }

  private final class TruncatingTarget implements LoadTarget {
    long writes;
    LoadProgress stored = LoadProgress.NONE;

    @Override
    public RecordReader open(InputStream content) throws IOException {
      return RecordReader.json(content, /* conditions= */ false);
    }

    @Override
    public void write(Origin origin, byte[] key, ItemWrite.Put put, int heapBytes)
        throws IOException {
      if (writes++ == 0) {
        Files.writeString(input, "");
      }
    }

    @Override
    public void rejected(Origin origin, String message, @Nullable Item item) {
      throw new AssertionError(message);
    }

    @Override
    public void stopped(Origin origin, String message) {
      throw new AssertionError(message);
    }

    @Override
    public boolean checkpoint(LoadProgress progress) {
      stored = progress;
      return true;
    }
  }
}
