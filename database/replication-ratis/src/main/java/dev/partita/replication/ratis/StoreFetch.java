package dev.partita.replication.ratis;

import dev.partita.replication.ratis.StoreCopy.Request;
import dev.partita.replication.ratis.StoreCopy.StoreFile;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.Directories;
import dev.partita.storage.StoreClosedException;
import dev.partita.storage.WritableStore;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Downloads one snapshot from another replica and verifies it. */
final class StoreFetch {
  private static final Logger LOGGER = LoggerFactory.getLogger(StoreFetch.class);

  /** Creating a snapshot flushes the source's store. */
  private static final Duration CREATE_TIMEOUT = Duration.ofSeconds(60);

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(1);
  private static final long RETRY_NANOS = 500_000_000;
  private static final long REPORT_NANOS = 10_000_000_000L;

  private final NodeParts node;
  private final int groupId;
  private final PeerClient source;
  private final BooleanSupplier isCancelled;
  private final StoreCopy copy;
  private final long totalBytes;
  private long doneBytes;
  private long reportedAtNanos;

  /** A verified store in {@code directory} that contains the log through {@code last}. */
  record Snapshot(Path directory, TermIndex last, RaftConfigurationProto members, Member source) {}

  /** Has {@code source} create a snapshot. Call {@link #release} afterwards. */
  StoreFetch(NodeParts node, int groupId, PeerClient source, BooleanSupplier isCancelled)
      throws IOException {
    this.node = node;
    this.groupId = groupId;
    this.source = source;
    this.isCancelled = isCancelled;
    // Fails sooner than the next request if the peer is down.
    source.configuration();
    this.copy = StoreCopy.decode(source.ask(new Request.Make().encode(), CREATE_TIMEOUT));
    this.totalBytes = copy.files().stream().mapToLong(StoreFile::size).sum();
    this.reportedAtNanos = node.clock().monotonicNanos();
  }

  /** The snapshot contains at least the entries through this index. */
  long lastIndex() {
    return copy.lastIndex();
  }

  /**
   * Downloads the snapshot into {@code target} and forces it to disk.
   *
   * @throws DamagedFileException if it fails verification
   */
  Snapshot fetch(Path target) throws IOException {
    RaftConfigurationProto members = source.configuration();
    LOGGER.info(
        "group {}: fetching a snapshot of {} MiB from node {}",
        groupId,
        totalBytes >> 20,
        source.peer().id());
    Directories.deleteTree(target);
    Directories.createDurably(target);
    for (int number = 0; number < copy.files().size(); number++) {
      String name = copy.files().get(number).name();
      if (!name.matches("[A-Za-z0-9_-]+(\\.[a-z]+)?")) {
        throw new IOException("the snapshot contains an invalid file name");
      }
      download(number, target.resolve(name));
    }
    return new Snapshot(target, verify(target), members, source.peer());
  }

  private void download(int number, Path target) throws IOException {
    long size = copy.files().get(number).size();
    try (FileChannel out =
        FileChannel.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      while (out.position() < size) {
        long start = node.clock().monotonicNanos();
        ByteString piece = read(new Request.Read(copy.id(), number, out.position()), start);
        if (piece.isEmpty()) {
          throw new IOException("a file of the snapshot is truncated");
        }
        if (!node.diskSpace().admit(piece.size())) {
          throw new IOException("not enough disk space for the snapshot");
        }
        advance("fetched", out.write(piece.asReadOnlyByteBuffer()));
        long nanos = (long) (1e9 * piece.size() / node.budget().copyBytesPerSecond());
        LockSupport.parkNanos(start + nanos - node.clock().monotonicNanos());
      }
      out.force(true);
    }
  }

  private ByteString read(Request.Read request, long startNanos) throws IOException {
    while (true) {
      try {
        return source.ask(request.encode(), READ_TIMEOUT);
      } catch (IOException failed) {
        if (isCancelled.getAsBoolean()
            || node.clock().monotonicNanos() - startNanos > READ_TIMEOUT.toNanos()) {
          throw failed;
        }
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
  }

  private TermIndex verify(Path target) {
    doneBytes = 0;
    try (WritableStore store = node.storeOpener().apply(target)) {
      store.verify(bytes -> {
        if (advance("verified", bytes)) {
          release();
        }
      });
      TermIndex last = Replica.raftPositionOf(store).last();
      if (last.getIndex() < copy.lastIndex()) {
        throw new DamagedFileException(
            target.toString(), 0, "ends before entry " + copy.lastIndex(), null);
      }
      return last;
    }
  }

  /** Returns whether progress was logged. */
  private boolean advance(String verb, long bytes) {
    if (isCancelled.getAsBoolean()) {
      throw new StoreClosedException("the snapshot is no longer needed");
    }
    doneBytes += bytes;
    long now = node.clock().monotonicNanos();
    if (now - reportedAtNanos < REPORT_NANOS) {
      return false;
    }
    reportedAtNanos = now;
    LOGGER.info(
        "group {}: {} {} of {} MiB of the snapshot",
        groupId,
        verb,
        doneBytes >> 20,
        totalBytes >> 20);
    return true;
  }

  /** Lets the source delete the files. It retains the log after them for one more minute. */
  void release() {
    try {
      source.ask(new Request.Forget(copy.id()).encode(), RELEASE_TIMEOUT);
    } catch (IOException failed) {
      LOGGER.debug("Failed to release a snapshot; it will expire", failed);
    }
  }
}
