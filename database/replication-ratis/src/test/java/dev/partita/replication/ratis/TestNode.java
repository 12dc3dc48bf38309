package dev.partita.replication.ratis;

import dev.partita.base.Clock;
import dev.partita.replication.FatalErrorHandler;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.DiskSpace;
import dev.partita.storage.Durability;
import dev.partita.storage.WritableStore;
import dev.partita.storage.rocksdb.RocksDbStore;
import dev.partita.storage.rocksdb.SharedMemory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** A node of a test's cluster, with its disk. */
final class TestNode implements AutoCloseable {
  static final LogBudget BUDGET =
      new LogBudget(32, 256 << 20, 64 << 20, Duration.ofMinutes(10), 1 << 30);

  /** Long enough that a busy machine rarely loses its leaders. */
  static final int ELECTION_MILLIS = 1_000;

  private static final FatalErrorHandler NOT_EXPECTED =
      (message, cause) -> {
        throw new AssertionError(message, cause);
      };

  final Member self;
  final Path path;
  private final AtomicLong freeBytes = new AtomicLong(1L << 40);
  private final AtomicLong probeNanos = new AtomicLong();
  private final DataDirectory directory;
  private final SharedMemory memory = new SharedMemory(8 << 20, 16 << 20);
  final RatisNode node;

  /** Wraps the stores that are opened from now on. */
  volatile UnaryOperator<WritableStore> decorator = UnaryOperator.identity();

  volatile FatalErrorHandler fatalErrorHandler = NOT_EXPECTED;

  TestNode(Member self, Path path) {
    this(self, path, BUDGET, ELECTION_MILLIS, new PeerSecurity.Plain());
  }

  TestNode(Member self, Path path, LogBudget budget, int electionMillis, PeerSecurity security) {
    this(self, path, budget, electionMillis, security, Peers.NONE);
  }

  TestNode(
      Member self,
      Path path,
      LogBudget budget,
      int electionMillis,
      PeerSecurity security,
      Peers peers) {
    this.self = self;
    this.path = path;
    directory = DataDirectory.open(path);
    node =
        RatisNode.start(
            new NodeSettings(77, self, path.resolve("raft"), security, budget, electionMillis),
            peers,
            directory,
            store ->
                decorator.apply(RocksDbStore.open(store, Durability.LOGGED, memory, Clock.SYSTEM)),
            new DiskSpace(freeBytes::get, 64 << 20, probeClock()),
            Clock.SYSTEM,
            (message, cause) -> fatalErrorHandler.fatal(message, cause));
  }

  private Clock probeClock() {
    return new Clock() {
      @Override
      public long wallMillis() {
        return probeNanos.get() / 1_000_000;
      }

      @Override
      public long monotonicNanos() {
        return probeNanos.get();
      }
    };
  }

  /** Sets the free space of the disk, which is looked at anew. */
  void setFreeBytes(long bytes) {
    freeBytes.set(bytes);
    probeNanos.addAndGet(1_000_000_000);
  }

  @Override
  public void close() {
    node.close();
    memory.close();
    directory.close();
  }
}
