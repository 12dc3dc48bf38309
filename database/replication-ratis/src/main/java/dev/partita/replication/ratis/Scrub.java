package dev.partita.replication.ratis;

import dev.partita.replication.ratis.integrity.Fault;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.StoreClosedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads all files of a replica in the background, to find damage before a client does. */
final class Scrub {
  static final ByteString REQUEST = ByteString.copyFromUtf8("s");

  private static final Logger LOGGER = LoggerFactory.getLogger(Scrub.class);
  private static final Duration FIRST_AFTER = Duration.ofMinutes(1);
  private static final Duration INTERVAL = Duration.ofHours(6);
  private static final long BYTES_PER_SECOND = 32L << 20;

  private final NodeParts node;
  private final int groupId;
  private final Replica replica;
  private final RaftSeat seat;
  private final RatisLog log;
  private volatile long dueNanos;

  Scrub(NodeParts node, int groupId, Replica replica, RaftSeat seat, RatisLog log) {
    this.node = node;
    this.groupId = groupId;
    this.replica = replica;
    this.seat = seat;
    this.log = log;
    this.dueNanos = node.clock().monotonicNanos() + FIRST_AFTER.toNanos();
  }

  /** Asks another replica to scrub soon. Format 2 nodes reject the request. */
  static void request(NodeParts node, int groupId, Member peer) {
    try (PeerClient client = new PeerClient(node, groupId, peer)) {
      client.ask(REQUEST, Duration.ofSeconds(5));
    } catch (IOException failed) {
      LOGGER.debug("Failed to request a scrub of {}", peer, failed);
    }
  }

  void makeDue() {
    dueNanos = node.clock().monotonicNanos();
  }

  /** Runs a rate-limited scrub if one is due. */
  void runIfDue() {
    long now = node.clock().monotonicNanos();
    if (now - dueNanos >= 0) {
      dueNanos = now + INTERVAL.toNanos();
      run(bytes -> LockSupport.parkNanos((long) (1e9 * bytes / BYTES_PER_SECOND)));
    }
  }

  /** Returns the damage that was found, whose repair has then started; null if there is none. */
  @Nullable String run(LongConsumer pace) {
    Fault fault = log.repair().fault();
    Path store = log.repair().storeDirectory();
    try {
      if (fault == null) {
        fault = checkLog();
      }
      if (fault != null) {
        return fault.reason();
      }
      replica
          .store()
          .verify(bytes -> {
            if (log.isClosed()) {
              throw new StoreClosedException("group " + groupId + " is closed");
            }
            pace.accept(bytes);
          });
      return null;
    } catch (StoreClosedException replaced) {
      return null;
    } catch (DamagedFileException damage) {
      log.storeDamaged(store, damage);
      return damage.getMessage();
    } catch (IOException | RuntimeException failed) {
      LOGGER.warn("group {}: scrub failed: {}", groupId, failed.toString());
      return "scrub failed: " + failed;
    }
  }

  private @Nullable Fault checkLog() throws IOException {
    seat.record().writeDurably();
    // Ratis appends, renames and purges files meanwhile, so a finding must be reproducible.
    Fault found = seat.check().fault();
    if (found == null || !found.equals(seat.check().fault())) {
      return null;
    }
    if (log.isOnlyReplica()) {
      // Nothing can rebuild it. The flush lets a salvage do without the log.
      replica.flush();
      LOGGER.error("group {}: the only replica is damaged: {}", groupId, found.reason());
      return found;
    }
    // The check of the stopped replica decides.
    log.newHandOver().run("its log failed a scrub");
    log.attendance().restart(() -> {});
    return log.repair().fault();
  }
}
