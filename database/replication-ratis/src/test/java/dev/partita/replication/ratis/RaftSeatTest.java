package dev.partita.replication.ratis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.replication.ratis.integrity.Fault;
import dev.partita.storage.StorageException;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Requests to start or stop a group that fail, or whose outcome is unknown. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class RaftSeatTest {
  private final AtomicInteger failingStops = new AtomicInteger();
  private final AtomicBoolean interruptsStart = new AtomicBoolean();
  private final CompletableFuture<Boolean> startReported = new CompletableFuture<>();
  private TestCluster cluster;
  private RatisLog log;
  private RaftSeat seat;
  private RaftServer ratis;

  @BeforeEach
  void start(@TempDir Path directory) throws ReflectiveOperationException {
    cluster = new TestCluster(1, directory);
    cluster.put("key", "value");
    log = cluster.replica(0).log;
    seat = (RaftSeat) SegmentCache.read(log, "seat");
    Field server = RaftSeat.class.getDeclaredField("server");
    server.setAccessible(true);
    ratis = (RaftServer) server.get(seat);
    InvocationHandler handler =
        (_, method, arguments) ->
            arguments != null && arguments[0] instanceof GroupManagementRequest request
                ? manage(request)
                : method.invoke(ratis, arguments);
    server.set(
        seat,
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {RaftServer.class}, handler));
  }

  private CompletableFuture<RaftClientReply> manage(GroupManagementRequest request) {
    if (request.getRemove() != null && failingStops.getAndDecrement() > 0) {
      return CompletableFuture.failedFuture(new IOException("an injected failure"));
    }
    CompletableFuture<RaftClientReply> reply = ratis.groupManagementAsync(request);
    if (request.getAdd() != null && interruptsStart.getAndSet(false)) {
      Thread.currentThread().interrupt();
      return reply.thenCombine(startReported, (result, _) -> result);
    }
    return reply;
  }

  @AfterEach
  void stop() {
    failingStops.set(0);
    cluster.close();
  }

  private void assertStopped() {
    assertFalse(ratis.getGroupIds().iterator().hasNext(), "the group is running");
  }

  @Test
  void aGroupWhoseStartWasNotAwaitedIsStoppedBeforeMaintenance() throws IOException {
    interruptsStart.set(true);
    log.attendance().restart(() -> {});
    assertTrue(Thread.interrupted());
    startReported.complete(true);

    log.attendance().restart(this::assertStopped);

    cluster.put("more", "value");
  }

  @Test
  void aFailedCloseIsRepeated() {
    failingStops.set(1);
    assertThrows(StorageException.class, log::close);
    log.close();
    assertStopped();
  }

  @Test
  void aGroupOpensAgainAfterAFailedClose() {
    failingStops.set(1);
    assertThrows(StorageException.class, log::close);

    try (TestReplica again = new TestReplica(cluster.node(0), TestCluster.GROUP, cluster.members)) {
      TestCluster.await(() -> "value".equals(Tampering.item(again.store(), "key")));
    }
  }

  @Test
  void aLostLogIsRecordedAlthoughTheFirstStopFails() {
    failingStops.set(1);
    log.repair().fence(Fault.ofLog("a peer says so"));
    TestCluster.await(() -> "a peer says so".equals(SegmentCache.read(seat.record(), "problem")));
    assertStopped();
  }
}
