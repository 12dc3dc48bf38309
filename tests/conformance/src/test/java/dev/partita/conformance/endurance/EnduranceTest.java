package dev.partita.conformance.endurance;

import static dev.partita.conformance.endurance.Load.TABLE;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.Seeds;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.StreamReader;
import dev.partita.conformance.storm.LiveHeap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.GlobalSecondaryIndex;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.LocalSecondaryIndex;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/**
 * A cluster under a checked load stays correct and {@link Level}. {@code
 * -Dpartita.endurance.seconds} sets the length, and {@code -Dpartita.endurance.rate} the writes per
 * second.
 */
@Tag("slow")
@Tag("long")
@EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
class EnduranceTest {
  private static final Duration LENGTH =
      Duration.ofSeconds(Integer.getInteger("partita.endurance.seconds", 60));

  /** In a long run, one a minute. */
  private static final int SAMPLES_PER_QUARTER =
      Math.max(Level.SAMPLES_PER_QUARTER_MIN, (int) LENGTH.toMinutes() / 4);

  /** Three copies of both images and of two audit records, the archive, and room to compact. */
  private static final long DISK_BYTES_PER_WRITE = 14_000;

  /** These overflow the write buffers many times, so compactions must have run. */
  private static final long WRITES_UNTIL_COMPACTION = 50_000;

  private static final String POLICY =
      """
      {"Version": "2012-10-17", "Statement": [
        {"Effect": "Allow",
         "Action": ["dynamodb:*Item", "dynamodb:Query"],
         "Resource": ["arn:aws:dynamodb:*:*:table/%1$s", "arn:aws:dynamodb:*:*:table/%1$s/index/*"],
         "Condition": {"ForAllValues:StringLike": {"dynamodb:LeadingKeys": ["p*", "g*"]}}},
        {"Effect": "Allow",
         "Action": ["dynamodb:DescribeStream", "dynamodb:GetShardIterator", "dynamodb:GetRecords"],
         "Resource": "arn:aws:dynamodb:*:*:table/%1$s/stream/*"},
        {"Effect": "Deny", "Action": "*", "Resource": "*",
         "Condition": {"Bool": {"aws:SecureTransport": "false"}}}]}
      """
          .formatted(TABLE);

  private final long seed = Seeds.next("EnduranceTest");
  private final Model model = new Model(seed);
  private final List<Load.RestorePoint> restorePoints = new ArrayList<>();
  private final List<List<Sample>> samplesByNode =
      Stream.<List<Sample>>generate(ArrayList::new).limit(SecuredCluster.NODES).toList();

  /** The largest classes of each node's heap at its last sample. */
  private final String[] histograms = new String[SecuredCluster.NODES];

  @Test
  void aLoadedClusterStaysCorrectAndLevel(@TempDir Path directory) throws Exception {
    long diskBytes = LENGTH.toSeconds() * Load.WRITES_PER_SECOND * DISK_BYTES_PER_WRITE;
    assertTrue(
        Files.getFileStore(directory).getUsableSpace() > diskBytes,
        "the run needs " + (diskBytes >> 20) + " MiB in " + directory);
    try (SecuredCluster cluster = new SecuredCluster(directory)) {
      cluster.start();
      DynamoDbClient admin = cluster.client(DynamoDbClient.builder(), 0, cluster.administrator());
      try (Load load = startLoad(cluster, createTable(admin))) {
        watch(cluster, load);
        load.settle();
        assertAll(
            () -> assertTrue(model.expirations() > 0, "no item has expired"),
            () -> checkTableAndIndexes(admin),
            () -> restorePoints.forEach(point -> checkRestore(admin, point)),
            () -> cluster.administer("admin check-index"),
            () -> System.out.print(cluster.administer("cluster verify")),
            () -> Patience.await("the cluster is healthy", cluster::isHealthy),
            load::finish,
            () -> assertEquals(List.of(), cluster.logged("ERROR")),
            () -> IntStream.range(0, SecuredCluster.NODES).forEach(this::checkLevel));
      } finally {
        cluster.logged("WARN").forEach(System.out::println);
        System.out.printf("%d writes, %d expired items%n", model.writes(), model.expirations());
      }
    }
  }

  private static KeySchemaElement key(String attribute, String type) {
    return KeySchemaElement.builder().attributeName(attribute).keyType(type).build();
  }

  private static AttributeDefinition attribute(String name, String type) {
    return AttributeDefinition.builder().attributeName(name).attributeType(type).build();
  }

  /** Returns the ARN of its stream. */
  private static String createTable(DynamoDbClient admin) {
    admin.createTable(r ->
        r.tableName(TABLE)
            .billingMode("PAY_PER_REQUEST")
            .attributeDefinitions(
                attribute("p", "S"), attribute("s", "N"), attribute("g", "S"), attribute("l", "N"))
            .keySchema(key("p", "HASH"), key("s", "RANGE"))
            .globalSecondaryIndexes(
                GlobalSecondaryIndex.builder()
                    .indexName(Load.GLOBAL_INDEX)
                    .keySchema(key("g", "HASH"))
                    .projection(p -> p.projectionType("ALL"))
                    .build())
            .localSecondaryIndexes(
                LocalSecondaryIndex.builder()
                    .indexName(Load.LOCAL_INDEX)
                    .keySchema(key("p", "HASH"), key("l", "RANGE"))
                    .projection(p -> p.projectionType("ALL"))
                    .build())
            .streamSpecification(s -> s.streamEnabled(true).streamViewType("NEW_AND_OLD_IMAGES")));
    awaitActive(admin, TABLE);
    admin.updateTimeToLive(
        r -> r.tableName(TABLE).timeToLiveSpecification(s -> s.enabled(true).attributeName("t")));
    awaitActive(admin, TABLE);
    admin.updateContinuousBackups(r ->
        r.tableName(TABLE)
            .pointInTimeRecoverySpecification(s -> s.pointInTimeRecoveryEnabled(true)));
    awaitRestorable(admin, Instant.now());
    return describe(admin, TABLE).latestStreamArn();
  }

  private static TableDescription describe(DynamoDbClient admin, String table) {
    return admin.describeTable(r -> r.tableName(table)).table();
  }

  private static void awaitActive(DynamoDbClient admin, String table) {
    Patience.await(
        table + " is active", () -> describe(admin, table).tableStatus() == TableStatus.ACTIVE);
  }

  private static void awaitRestorable(DynamoDbClient admin, Instant time) {
    Patience.await(
        time + " is restorable",
        () -> {
          Instant latest =
              admin
                  .describeContinuousBackups(r -> r.tableName(TABLE))
                  .continuousBackupsDescription()
                  .pointInTimeRecoveryDescription()
                  .latestRestorableDateTime();
          return latest != null && latest.isAfter(time);
        });
  }

  private Load startLoad(SecuredCluster cluster, String streamArn)
      throws IOException, InterruptedException {
    AwsCredentials user = cluster.createUser(POLICY);
    List<DynamoDbClient> nodes = new ArrayList<>();
    for (int node = 0; node < SecuredCluster.NODES; node++) {
      DynamoDbClient client = cluster.client(DynamoDbClient.builder(), node, user);
      DynamoDbException denied =
          assertThrows(DynamoDbException.class, () -> client.scan(r -> r.tableName(TABLE)));
      assertEquals("AccessDeniedException", denied.awsErrorDetails().errorCode());
      nodes.add(client);
    }
    DynamoDbStreamsClient streams = cluster.client(DynamoDbStreamsClient.builder(), 1, user);
    return new Load(model, seed, nodes, new StreamReader(streams, streamArn));
  }

  /** Samples the nodes until the time is over. A slow machine takes longer. */
  private void watch(SecuredCluster cluster, Load load) throws IOException, InterruptedException {
    System.out.println(Sample.HEADER);
    long start = System.nanoTime();
    int count = 4 * SAMPLES_PER_QUARTER;
    long writes = 0;
    for (int number = 1; number <= count; number++) {
      long due = start + LENGTH.multipliedBy(number).dividedBy(count).toNanos();
      long writesMin = writes + Level.WRITES_PER_SAMPLE_MIN;
      load.await("more writes", () -> System.nanoTime() - due >= 0 && model.writes() >= writesMin);
      writes = model.writes();
      long second = Duration.ofNanos(System.nanoTime() - start).toSeconds();
      // One at a time. Each stops for over a second on a starved machine.
      for (int node = 0; node < SecuredCluster.NODES; node++) {
        ServerProcess process = cluster.nodes().get(node);
        LiveHeap heap = LiveHeap.of(process);
        Sample sample = Sample.of(process, heap, cluster.metrics(process), writes);
        samplesByNode.get(node).add(sample);
        histograms[node] = heap.largestClasses();
        System.out.println(sample.row(second, node));
      }
      assertEquals(List.of(), cluster.logged("ERROR"));
      model.checkExpiredBefore(Instant.now().minus(Patience.MAX));
      if (number == SAMPLES_PER_QUARTER || number == 3 * SAMPLES_PER_QUARTER) {
        restorePoints.add(load.recordRestorePoint());
      }
    }
  }

  private static Iterable<Map<String, AttributeValue>> scan(
      DynamoDbClient admin, String table, @Nullable String index) {
    boolean isConsistent = !Load.GLOBAL_INDEX.equals(index);
    return admin
        .scanPaginator(r -> r.tableName(table).indexName(index).consistentRead(isConsistent))
        .items();
  }

  private void checkTableAndIndexes(DynamoDbClient admin) {
    checkContent(admin, TABLE, model.snapshot(0, Model.KEYS), Instant.now());
  }

  private static void checkRestore(DynamoDbClient admin, Load.RestorePoint point) {
    String target = "restored-" + point.time().toEpochMilli();
    awaitRestorable(admin, point.time());
    admin.restoreTableToPointInTime(
        r -> r.sourceTableName(TABLE).targetTableName(target).restoreDateTime(point.time()));
    awaitActive(admin, target);
    checkContent(admin, target, point.snapshot(), point.time());
  }

  private static void checkContent(
      DynamoDbClient admin, String table, Model.Snapshot expected, Instant time) {
    expected.check(table, scan(admin, table, null), time);
    expected.check(table + "'s local index", scan(admin, table, Load.LOCAL_INDEX), time);
    AtomicReference<AssertionError> difference = new AtomicReference<>();
    Patience.await(
        () -> "the global index converges: " + difference,
        () -> {
          try {
            expected.check(table + "'s global index", scan(admin, table, Load.GLOBAL_INDEX), time);
            return true;
          } catch (AssertionError lagging) {
            difference.set(lagging);
            return false;
          }
        });
    System.out.printf("%s and its indexes match %d items%n", table, expected.items().size());
  }

  private void checkLevel(int node) {
    List<Sample> samples = samplesByNode.get(node);
    String name = "node " + node;
    assertEquals(List.of(), Level.violations(samples), name + ", with\n" + histograms[node] + "\n");
    assertTrue(
        samples.stream().allMatch(sample -> sample.residentMebibytes() <= SecuredCluster.MEBIBYTES),
        name + " exceeded its memory");
    Sample last = samples.getLast();
    assertTrue(
        last.writes() < WRITES_UNTIL_COMPACTION || last.compactedMebibytes() > 0,
        name + " has compacted nothing");
  }
}
