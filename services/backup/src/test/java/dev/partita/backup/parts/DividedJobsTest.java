package dev.partita.backup.parts;

import static dev.partita.backup.parts.MemoryCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.backup.archive.Run;
import dev.partita.backup.archiver.ScanPart;
import dev.partita.backup.job.EngineAccess;
import dev.partita.backup.job.RecordJson;
import dev.partita.backup.store.ObjectStoreException;
import dev.partita.base.Formats;
import dev.partita.engine.group.GroupCommand;
import dev.partita.engine.group.Images;
import dev.partita.engine.group.ItemWrite;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.TransactionItem;
import dev.partita.engine.item.ItemKeys;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.parts.Part;
import dev.partita.model.Item;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Six nodes share each kind of job, and a part's failure ends it. */
class DividedJobsTest {
  private static final int NODES = 6;

  @AutoClose private MemoryCluster cluster;
  private BulkJobs jobs;

  @BeforeEach
  void start() throws Exception {
    cluster = new MemoryCluster(NODES, Formats.CURRENT.newest());
    jobs = new BulkJobs(cluster, 2 * NODES);
    jobs.put(1_200, 1_500, _ -> true);
  }

  private void archive() throws Exception {
    jobs.setRecovery(true);
    jobs.checkArchive();
    resetTraffic();
  }

  private void resetTraffic() {
    IntStream.range(0, NODES).forEach(node -> cluster.traffic.set(node, 0));
  }

  private static void assertEven(LongStream byNode) {
    LongSummaryStatistics bytes = byNode.summaryStatistics();
    assertTrue(bytes.getMin() > 0 && bytes.getMax() <= 1.5 * bytes.getAverage(), bytes::toString);
  }

  private void assertEvenTraffic() {
    assertEven(IntStream.range(0, NODES).mapToLong(cluster.traffic::get));
  }

  private void assertEvenCopy() {
    assertEven(
        cluster.table("copy").partitions().stream()
            .collect(
                Collectors.groupingBy(
                    PartitionPlacement::group,
                    Collectors.summingLong(
                        each -> cluster.node.group(each).counters(each.partition()).itemCount())))
            .values()
            .stream()
            .mapToLong(Long::longValue));
    assertEquals(NODES, PartitionPlacement.byGroup(cluster.table("copy").partitions()).size());
  }

  @Test
  void eachLeaderScansItsOwnPartitions() throws Exception {
    jobs.setRecovery(true);
    await(() -> jobs.timeline().isRestorable());
    assertEvenTraffic();
    assertEquals(2 * NODES, jobs.timeline().bases().getFirst().parts().size());
    jobs.checkArchive();
    await(() -> cluster.records(PartHost.SCAN).isEmpty());
  }

  @Test
  void eachLeaderRestoresItsOwnRangesWithTheirChanges() throws Exception {
    archive();
    jobs.put(300, 1_500, _ -> true);
    jobs.put(50, 10, _ -> true);
    jobs.startRestore();
    jobs.checkRestore();
    assertEvenTraffic();
    assertEvenCopy();
  }

  /** Its node may not know yet that the load has ended, so the groups must reject it. */
  @Test
  void anAbandonedAttemptCannotWriteToTheActiveTable() throws Exception {
    archive();
    AtomicReference<TableDescriptor> loading = new AtomicReference<>();
    cluster.hook = (_, _, _) -> loading.compareAndSet(null, cluster.table("copy"));
    jobs.startRestore();
    jobs.checkRestore();
    TableDescriptor table = loading.get();
    assertNotNull(table.derived().load());
    for (String name : jobs.items.keySet()) {
      Item stale = BulkJobs.item(name, new byte[1]);
      byte[] key = ItemKeys.ofItem(table, stale);
      PartitionPlacement place = table.partitionMap().placement(key);
      TransactionItem write =
          new TransactionItem(
              place.partition(),
              table.tableId(),
              table.schemaVersion(),
              key,
              new ItemWrite.Put(stale, null),
              Images.NONE);
      CompletableFuture<Outcome> outcome = new CompletableFuture<>();
      cluster
          .node
          .group(place)
          .submit(new GroupCommand.ApplyItems(List.of(write), 1, outcome::complete));
      outcome.join();
    }
    jobs.checkCopy();
  }

  @Test
  void anExportFailsIfAWorkerHasWrittenToAnotherFolder() throws Exception {
    archive();
    cluster.strayNode = 0;
    jobs.startExport("");
    String ended = jobs.awaitEnd();
    assertEquals("FAILED", BulkJobs.member(ended, "ExportStatus"), ended);
    assertTrue(ended.contains("same object-store"), ended);
    assertTrue(cluster.lake.objects.keySet().stream().noneMatch(key -> key.contains("manifest")));
  }

  @Test
  void theLeadersShareTheObjectsOfAnImport() throws Exception {
    long bytes = jobs.writeInput(120);
    jobs.startImport();
    jobs.checkImport(120, bytes);
    assertEvenTraffic();
    assertEvenCopy();
  }

  /** Otherwise, a loss of items after a crash between the two writes would go unnoticed. */
  @Test
  void anImportStoresItsItemCountBeforeItsCheckpoints() throws Exception {
    long bytes = jobs.writeInput(120);
    List<Long> counts = new CopyOnWriteArrayList<>();
    cluster.beforeRecord =
        (kind, content) -> {
          if (kind.startsWith("part/") && content.contains("\"finished\":true")) {
            String job = cluster.records("import").getFirst();
            counts.add(Long.parseLong(BulkJobs.member(job, "tableItems")));
          }
        };
    jobs.startImport();
    jobs.checkImport(120, bytes);
    assertEquals(NODES, counts.size());
    for (int finished = 1; finished <= NODES; finished++) {
      // Each part has about 200 items.
      assertTrue(counts.get(finished - 1) >= 150L * finished, counts::toString);
    }
  }

  @Test
  void theLeadersShareAnExport() throws Exception {
    archive();
    jobs.startExport("");
    jobs.checkExport();
    assertEvenTraffic();
  }

  @Test
  void anIncrementalExportHasEachChangeOnce() throws Exception {
    archive();
    cluster.node.serviceClock.shift(Duration.ofSeconds(5));
    // The millisecond of a shift still has the time before it.
    cluster.node.clock.advance(Duration.ofMillis(1));
    long from = cluster.node.serviceClock.wallMillis() / 1_000 - 1;
    jobs.items.clear();
    jobs.put(100, 10, _ -> true);
    cluster.node.serviceClock.shift(Duration.ofMinutes(20));
    // An export ends at the latest restorable time.
    long written = cluster.service().engine().feed(cluster.table(BulkJobs.SOURCE)).cut();
    await(() -> jobs.timeline().covers(written));
    jobs.startExport(
        ",'ExportType':'INCREMENTAL_EXPORT','IncrementalExportSpecification':{'ExportFromTime':%d}"
            .formatted(from));
    jobs.checkExport();
    assertTrue(
        cluster.lake.objects.keySet().stream().filter(key -> key.endsWith(".gz")).count() > 1);
  }

  @Test
  void aCorruptFileFailsARestoreWithItsName() throws Exception {
    archive();
    String key =
        cluster.service().archives().files(jobs.archiveId()).keys(jobs.timeline().runs()).getLast();
    cluster.archive.objects.get(key)[20] ^= 1;
    jobs.startRestore();
    await(() -> jobs.restore().endedMillis() != 0);
    assertEquals(
        "archive file " + key + " is corrupt: checksum mismatch at offset 0",
        jobs.restore().failure());
    await(() -> cluster.table("copy") == null);
  }

  @Test
  void anImportFailsWithTheCodeOfItsLastPart() throws Exception {
    jobs.writeInput(12);
    cluster.hook =
        (_, key, _) -> {
          if (key.endsWith("0011")) {
            throw new ObjectStoreException(ObjectStoreException.Reason.ACCESS_DENIED, "no " + key);
          }
        };
    jobs.startImport();
    String ended = jobs.awaitEnd();
    assertEquals("S3AccessDenied", BulkJobs.member(ended, "FailureCode"));
    assertEquals("no input/data/0011", BulkJobs.member(ended, "FailureMessage"));
    assertNotEquals("0", BulkJobs.member(ended, "ProcessedItemCount"));
    await(() -> cluster.table("copy") == null);
  }

  @Test
  void aScanThatLosesAFileStartsAgain() throws Exception {
    AtomicInteger files = new AtomicInteger();
    cluster.hook =
        (method, key, _) -> {
          if (method.equals("PUT")
              && key.startsWith("data/")
              && files.incrementAndGet() == 2 * NODES) {
            cluster.archive.objects.keySet().removeIf(each -> each.startsWith("data/"));
          }
        };
    archive();
    assertEquals(0, cluster.service().gaps().sum());
    assertTrue(files.get() >= 4 * NODES);
  }

  record StoredScan(PartPlan plan, long items) {}

  /** Empty runs stand for those that interrupted attempts have added. */
  @Test
  void aScanWithTooManyRunsRepeatsOnlySomeParts() throws Exception {
    AtomicInteger files = new AtomicInteger();
    AtomicInteger filesMax = new AtomicInteger(2 * NODES - 1);
    cluster.hook =
        (method, key, _) -> {
          if (method.equals("PUT")
              && key.startsWith("data/")
              && files.incrementAndGet() > filesMax.get()) {
            throw new IOException("the store is down");
          }
        };
    jobs.setRecovery(true);
    await(() -> !cluster.records(PartHost.SCAN).isEmpty());
    byte[] record = cluster.records(PartHost.SCAN).getFirst().getBytes(StandardCharsets.UTF_8);
    PartPlan plan = RecordJson.read(record, StoredScan.class).plan();
    EngineAccess engine = cluster.service().engine();
    await(() -> {
      cluster.node.clock.advance(Duration.ofMillis(100));
      return plan.load(engine).stream().filter(Part::finished).count() == 2 * NODES - 1;
    });
    List<Part> parts = plan.load(engine);
    for (int number = 0; number < parts.size(); number++) {
      Part part = parts.get(number);
      if (part.finished()) {
        ScanPart.Position at = RecordJson.read(part.checkpoint().array(), ScanPart.Position.class);
        List<Run> runs = new ArrayList<>(at.runs());
        runs.addAll(Collections.nCopies(100, new Run("empty", 0, 0, 0, 0, 0)));
        ScanPart.Position padded = new ScanPart.Position(at.range(), at.prefix(), runs, null);
        plan.store(engine, number, part, PartPlan.encode(padded, /* finished= */ true));
      }
    }
    IntStream.rangeClosed(1, NODES).forEach(cluster::depose);
    cluster.archive.requests.clear();
    filesMax.set(Integer.MAX_VALUE);
    jobs.checkArchive();
    assertEquals(2 * NODES + 900, jobs.timeline().bases().getFirst().parts().size());
    long uploads =
        cluster.archive.requests.stream().filter(each -> each.startsWith("PUT data/")).count();
    assertTrue(uploads < 2 * NODES, uploads + " uploads");
  }

  @Test
  void aSmallJobStaysOnItsCoordinator() throws Exception {
    jobs.items.keySet().removeIf(key -> !key.endsWith("00"));
    long bytes = jobs.writeInput(3);
    jobs.startImport();
    jobs.checkImport(3, bytes);
    assertEquals(0, cluster.partMessages.get());
  }
}
