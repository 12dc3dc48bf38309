package dev.partita.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.backup.archive.ArchiveFiles;
import dev.partita.backup.archive.Bookmark;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.Recovery;
import dev.partita.backup.archive.Row;
import dev.partita.backup.archive.Rows;
import dev.partita.backup.archive.Run;
import dev.partita.backup.archive.RunWriter;
import dev.partita.backup.archive.Timeline;
import dev.partita.backup.job.JobIds;
import dev.partita.backup.restore.ArchiveArn;
import dev.partita.backup.restore.RestoreJob;
import dev.partita.backup.restore.Restores;
import dev.partita.backup.transfer.exports.Exports;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.protocol.WireResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores and exports continue at their checkpoint without reading what precedes it. */
class ResumeTest {
  private static final int ITEMS = 50;

  @TempDir Path store;
  @AutoClose private MemoryBackups backups;
  private BackupService service;

  @BeforeEach
  void start() throws Exception {
    backups = new MemoryBackups(store);
    service = backups.service;
  }

  @Test
  void aBookmarkThatIsMissingBehindOrAheadCostsOnlyTime() throws IOException {
    Bookmark bookmark = new Bookmark(service.engine(), "job");
    AtomicInteger read = new AtomicInteger();
    for (int[] savedAndRead : new int[][] {{0, 6}, {3, 3}, {5, 1}, {7, 6}}) {
      if (savedAndRead[0] > 0) {
        bookmark.save(savedAndRead[0], row(savedAndRead[0]));
      }
      read.set(0);
      Rows rows = bookmark.resume(5, new Numbers(new AtomicInteger(), read));
      assertEquals(6, rows.next().key()[0]);
      assertEquals(savedAndRead[1], read.get());
    }
  }

  private record Numbers(AtomicInteger last, AtomicInteger read) implements Rows {
    @Override
    public Row next() {
      read.incrementAndGet();
      return row(last.incrementAndGet());
    }

    @Override
    public Rows after(byte[] key) {
      return new Numbers(new AtomicInteger(key[0]), read);
    }
  }

  private static Row row(int number) {
    return new Row(new byte[] {(byte) number}, 0, false, null, null);
  }

  @Test
  @Tag("slow")
  void aFailoverDoesNotReadTheFirstFileAgain() throws Exception {
    Path first = archive();
    byte[] intact = Files.readAllBytes(first);
    backups.jobTypes.addAll(List.of(new Restores(service), new Exports(service)));

    AtomicBoolean interrupted = interruptAfterFirstCheckpoint("restore", first);
    send(
        "RestoreTableToPointInTime",
        "'SourceTableName':'large','TargetTableName':'copy','UseLatestRestorableTime':true");
    var restores = service.records(new Restores(service));
    await(() -> interrupted.get() && restores.list(_ -> true).getFirst().endedMillis() != 0);
    RestoreJob restore = restores.list(_ -> true).getFirst();
    assertNull(restore.failure());
    assertEquals(ITEMS, service.engine().loads().itemCount(backups.node.catalog().find("copy")));

    Files.write(first, intact);
    Files.createDirectory(store.resolve("lake"));
    AtomicBoolean again = interruptAfterFirstCheckpoint("export", first);
    String table = service.engine().identity().tableArn("large");
    String arn =
        send("ExportTableToPointInTime", "'S3Bucket':'lake','TableArn':'" + table + "'")
            .replaceFirst("(?s).*\"ExportArn\":\"([^\"]*)\".*", "'ExportArn':'$1'");
    await(again::get);
    await(() -> !send("DescribeExport", arn).contains("IN_PROGRESS"));
    String export = send("DescribeExport", arn);
    assertTrue(export.matches("(?s).*\"ItemCount\":" + ITEMS + "\\D.*"), export);
  }

  /** Archives 20 MB that do not compress, and returns the first file of the base. */
  private Path archive() throws Exception {
    backups.node.create("large", 1, DerivedData.NONE);
    Random random = new Random(1);
    byte[] noise = new byte[400_000];
    for (int key = 0; key < ITEMS; key++) {
      random.nextBytes(noise);
      send(
          "PutItem",
          "'TableName':'large','Item':{'p':{'S':'%s'},'c':{'N':'1'},'v':{'B':'%s'}}"
              .formatted(key, Base64.getEncoder().encodeToString(noise)));
    }
    send(
        "UpdateContinuousBackups",
        "'TableName':'large','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}");
    String id = Recovery.of(backups.node.catalog().find("large")).archiveId();
    await(() -> service.archives().own(id).timeline().isRestorable());
    Timeline timeline = service.archives().own(id).timeline();
    ArchiveFiles files = service.archives().files(id);
    return store.resolve("archive").resolve(files.keys(timeline.runs()).getFirst());
  }

  /** Before the job's second checkpoint, destroys a file and ends the leadership. */
  private AtomicBoolean interruptAfterFirstCheckpoint(String kind, Path file) {
    AtomicBoolean interrupted = new AtomicBoolean();
    backups.hooks.put(
        "write bookmark",
        () ->
            backups.hooks.put(
                "write " + kind,
                () -> {
                  Files.writeString(file, "destroyed");
                  backups.failOver();
                  try {
                    new CountDownLatch(1).await();
                  } catch (InterruptedException deposed) {
                    interrupted.set(true);
                    Thread.currentThread().interrupt();
                  }
                }));
    return interrupted;
  }

  /** Without the deadline of {@link MemoryBackups#await}, which is for small tables. */
  private static void await(Callable<Boolean> condition) throws Exception {
    while (!condition.call()) {
      Thread.sleep(10);
    }
  }

  private String send(String operation, String members) {
    WireResponse response = backups.send(operation, "{" + members + "}");
    String body = new String(response.body(), StandardCharsets.UTF_8);
    assertEquals(200, response.status(), body);
    return body;
  }

  @Test
  @Tag("slow")
  void aRestoreFollowsAnotherDatabaseThatReplacesItsFiles() throws Exception {
    archive();
    Manifest own =
        service.archives().own(Recovery.of(backups.node.catalog().find("large")).archiveId());
    ArchiveFiles other = service.archives().files(JobIds.next(1));
    Manifest before = copy(own, other);
    Manifest after = copy(own, other);
    other.writeManifest(before, 1);
    // The job has read the manifest when it looks for its bookmark.
    backups.hooks.put(
        "write bookmark",
        () -> {
          backups.hooks.put(
              "read bookmark",
              () -> {
                backups.hooks.put("read bookmark", () -> {});
                other.writeManifest(after, 2);
                other.delete(other.keys(before.timeline().runs()));
              });
          backups.failOver();
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException deposed) {
            Thread.currentThread().interrupt();
          }
        });
    backups.jobTypes.add(new Restores(service));
    backups.send(
        "RestoreTableFromBackup",
        "{'TargetTableName':'copy','BackupArn':'" + ArchiveArn.of(before, before.time()) + "'}");
    var restores = service.records(new Restores(service));
    await(() -> restores.list(_ -> true).getFirst().endedMillis() != 0);
    assertNull(restores.list(_ -> true).getFirst().failure());
    assertTrue(backups.hooks.isEmpty());
    assertEquals(ITEMS, service.engine().loads().itemCount(backups.node.catalog().find("copy")));
  }

  /** Copies the base of an archive to new runs of another. */
  private Manifest copy(Manifest source, ArchiveFiles target) throws IOException {
    Timeline old = source.timeline();
    Timeline.Base base = old.bases().getFirst();
    RunWriter writer = new RunWriter(target);
    Rows rows = service.archives().items(source.id(), source.time());
    for (Row row = rows.next(); row != null; row = rows.next()) {
      writer.add(row);
    }
    List<Run> parts = List.of(writer.flush());
    var bases = List.of(new Timeline.Base(base.start(), base.end(), parts));
    return new Manifest(
        target.id(),
        source.kind(),
        source.name(),
        source.state(),
        source.table(),
        0,
        new Timeline(old.earliest(), old.closed(), bases, List.of(), null));
  }
}
