package dev.partita.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archiver.Archiver;
import dev.partita.backup.job.EngineAccess;
import dev.partita.backup.job.JobType;
import dev.partita.backup.job.Workers;
import dev.partita.backup.restore.RestoreJob;
import dev.partita.backup.restore.Restores;
import dev.partita.backup.store.FolderStores;
import dev.partita.base.Formats;
import dev.partita.engine.Engine;
import dev.partita.engine.MemoryEngine;
import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.MemoryNode;
import dev.partita.engine.metadata.Subscription;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.engine.system.SystemTable;
import dev.partita.model.api.ApiResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The metadata leader changes between the steps of a request. */
class FailoverTest {
  private final MemoryEngine memory = new MemoryEngine();
  private final MemoryNode node = memory.node;
  private final ScheduledExecutorService steps = Executors.newSingleThreadScheduledExecutor();

  /** Runs once, before the next write of an archive's record. */
  private final AtomicReference<Executable> beforeRecord = new AtomicReference<>();

  private BackupService service;
  private TableDescriptor table;

  @BeforeEach
  void start(@TempDir Path store) throws Exception {
    node.catalog().useFormat(Formats.CURRENT.newest());
    table = node.create("orders", 1, DerivedData.NONE);
    Engine engine = memory.engine();
    ServerIdentity identity = new ServerIdentity("us-east-1", "000000000000");
    EngineAccess access =
        new EngineAccess(
            node.catalog(),
            node.groups(),
            memory.controlPlane,
            node.router(),
            engine.descriptions(),
            new InterceptedTable(engine),
            new Capacities(node.serviceClock, Capacities.Settings.OBSERVED),
            identity,
            node.clock,
            node.serviceClock);
    service =
        new BackupService(
            access,
            new FolderStores(store, true, "archive", identity.accountId(), _ -> 0, node.clock),
            new NoExtensions());
    var _ =
        steps.scheduleWithFixedDelay(
            () -> node.scheduler.advance(Duration.ofMillis(1)), 0, 1, TimeUnit.MILLISECONDS);
    service.prepare();
  }

  @AfterEach
  void stop() {
    service.close();
    steps.close();
    memory.close();
  }

  @Test
  void aBackupThatTheNextLeaderHasCancelledIsNotAcknowledged() throws IOException {
    beforeRecord.set(() -> {
      failOver();
      service.archiver().follow(node.catalog().find("orders"));
      await(() -> subscriptions().isEmpty());
    });
    Archiver deposed = service.archiver();

    assertThrows(IOException.class, () -> deposed.backUp(table, "lost"));

    assertNull(beforeRecord.get());
    service.archiver().review();
    assertEquals(List.of(), service.archives().list(Manifest::isBackup));
  }

  @Test
  void theNextLeaderCompletesAnAcknowledgedBackup() throws IOException {
    String id = service.archiver().backUp(table, "kept").id();
    failOver();

    service.archiver().follow(node.catalog().find("orders"));
    await(() -> subscriptions().isEmpty());
    service.archiver().review();

    assertEquals(Manifest.State.SEALED, service.archives().own(id).state());
  }

  @Test
  void aJobIsNotAcknowledgedAcrossAFailover() throws IOException {
    assertEquals("started", service.exclusive(() -> "started"));
    assertThrows(
        IOException.class,
        () ->
            service.exclusive(() -> {
              failOver();
              return "started";
            }));
  }

  @Test
  void aRestoreWhoseTableWasRolledBackEndsWithoutAnAlarm() throws IOException {
    Restores restores = new Restores(service);
    RestoreJob job =
        new RestoreJob("job", "archive", 1, "copy", 99, RestoreJob.Extras.NONE, 1, 0, 0, 0, null);

    service.jobs().start(restores, job);
    await(() -> !isRunning("job"));

    assertNotNull(service.records(restores).find("job").failure());
    assertEquals(0, service.failedJobs().sum());
  }

  private boolean isRunning(String id) {
    try {
      return service.jobs().isRunning(id);
    } catch (IOException failure) {
      throw new AssertionError(failure);
    }
  }

  private void failOver() {
    node.metadataLog.follow(null);
    node.metadataLog.lead();
  }

  private List<Subscription> subscriptions() {
    return node.catalog().find("orders").derived().subscriptions();
  }

  private static void await(BooleanSupplier condition) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadline, "timed out");
      LockSupport.parkNanos(1_000_000);
    }
  }

  private final class InterceptedTable extends SystemTable {
    InterceptedTable(Engine engine) {
      super(engine, node.catalog(), memory.controlPlane, /* consistent= */ true);
    }

    @Override
    public CompletableFuture<ApiResponse> replace(
        String kind, Kept kept, long expires, byte[] expected) {
      Executable hook = kind.equals("archive") ? beforeRecord.getAndSet(null) : null;
      if (hook != null) {
        try {
          hook.execute();
        } catch (Throwable failure) {
          throw new AssertionError(failure);
        }
      }
      return super.replace(kind, kept, expires, expected);
    }
  }

  private static final class NoExtensions implements BackupHost.Extensions {
    @Override
    public List<JobType<?>> jobTypes(BackupService service) {
      return List.of();
    }

    @Override
    public void follow(BackupService service, TableDescriptor table, Workers workers) {}
  }
}
