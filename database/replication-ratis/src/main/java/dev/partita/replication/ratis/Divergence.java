package dev.partita.replication.ratis;

import dev.partita.base.Internal;
import dev.partita.replication.ratis.integrity.Fault;
import dev.partita.replication.ratis.integrity.Quarantine;
import dev.partita.storage.ChecksummedFile;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.Directories;
import dev.partita.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether a replica may hold data that no other replica has. The state is stored in {@code
 * diverged/GROUP}. While there is one, the replica's files are preserved in the quarantine before
 * anything replaces or deletes them. Thread-safe.
 */
@Internal
public final class Divergence {
  /** With this many preserved sets, a group's replica halts instead of being rebuilt again. */
  static final int PRESERVED_MAX = 3;

  /** A request that only a disputed replica echoes. */
  static final ByteString DISPUTED = ByteString.copyFromUtf8("d");

  private static final Logger LOGGER = LoggerFactory.getLogger(Divergence.class);
  private static final String DIRECTORY = "diverged";
  private static final String ANY_SOURCE = "*";
  private static final int REASON_LENGTH_MAX = 1_000;
  private static final Duration HISTORY_TIMEOUT = Duration.ofSeconds(4);

  enum Kind {
    /** The replica differs from another one, and there is no majority. It keeps serving. */
    DISPUTED,
    /** The replica is out of service until the operator has it rebuilt. */
    HALTED,
    /** The replica is out of service while it is rebuilt. */
    REBUILDING
  }

  /**
   * The content of the file.
   *
   * @param sources the nodes from which the replica may be rebuilt; empty for any. For a disputed
   *     replica, the disputed node whose snapshot it has installed, if any
   */
  record State(Kind kind, List<String> sources, String reason) {
    String encode() {
      return String.join(
          " ",
          kind.name().toLowerCase(Locale.ROOT),
          sources.isEmpty() ? ANY_SOURCE : String.join(",", sources),
          reason.substring(0, Math.min(reason.length(), REASON_LENGTH_MAX)).replace('\n', ' '));
    }

    static State decode(String line) {
      String[] words = line.split(" ", 3);
      if (words.length != 3) {
        throw new IllegalArgumentException("unknown content");
      }
      return new State(
          Kind.valueOf(words[0].toUpperCase(Locale.ROOT)),
          words[1].equals(ANY_SOURCE) ? List.of() : List.of(words[1].split(",", -1)),
          words[2]);
    }

    /** Null if the replica serves. */
    @Nullable Fault fault() {
      return switch (kind) {
        case DISPUTED -> null;
        case HALTED -> Fault.ofLog("halted: " + reason);
        case REBUILDING -> Fault.ofLog(reason);
      };
    }
  }

  private final NodeParts node;
  private final int groupId;
  private final Path file;
  private final Consumer<Fault> fence;
  private final AtomicReference<@Nullable State> state = new AtomicReference<>();

  /** Guards the file. Separate from the monitor, so that a halt never waits for the disk. */
  private final Object storing = new Object();

  private @Nullable State stored;

  /** Guards the quarantine's staging directory. */
  private final Object preserving = new Object();

  private volatile boolean isDisputePreserved;

  /** Loads the stored state. {@code fence} takes the replica out of service, without blocking. */
  Divergence(NodeParts node, int groupId, Consumer<Fault> fence) {
    this.node = node;
    this.groupId = groupId;
    this.fence = fence;
    this.file = node.path(DIRECTORY, groupId);
    this.stored = load(file);
    state.set(stored);
    report();
  }

  private static @Nullable State load(Path file) {
    try {
      return Files.exists(file) ? State.decode(ChecksummedFile.read(file)) : null;
    } catch (IOException | DamagedFileException | IllegalArgumentException unreadable) {
      return new State(Kind.HALTED, List.of(), "failed to read " + file + ": " + unreadable);
    }
  }

  /** Whether the replica is out of service until {@link #rebuild} is called. */
  public boolean isHalted() {
    return is(Kind.HALTED);
  }

  /** Whether the replica serves although it differs from another, because there is no majority. */
  public boolean isDisputed() {
    return is(Kind.DISPUTED);
  }

  /** Why the replica is halted or disputed; null if it is neither. */
  public @Nullable String reason() {
    State current = state.get();
    return current == null || current.kind == Kind.REBUILDING ? null : current.reason;
  }

  /**
   * Starts to rebuild a halted or disputed replica, which needs a quorum of the other replicas.
   * Only the operator may request this.
   *
   * @param source the node whose data it takes; null for any, unless the replica is disputed
   * @throws IOException if the replica has not diverged, or the request cannot be stored
   */
  public void rebuild(@Nullable String source) throws IOException {
    synchronized (this) {
      State current = state.get();
      if (current == null) {
        throw new IOException("its replica of group " + groupId + " has not diverged");
      }
      if (source == null && current.kind == Kind.DISPUTED) {
        throw new IOException("its replica is disputed; name the correct one's node with --from");
      }
      change(Kind.REBUILDING, source == null ? List.of() : List.of(source), current.reason);
    }
    store();
  }

  @Nullable State state() {
    return state.get();
  }

  private boolean is(Kind kind) {
    State current = state.get();
    return current != null && current.kind == kind;
  }

  private boolean isServing() {
    return state.get() == null || isDisputed();
  }

  /** Stops the replica from serving at once. Does not block: the repair thread stores the state. */
  synchronized void halt(String reason) {
    if (isServing()) {
      change(Kind.HALTED, List.of(), reason);
    }
  }

  /** Halts the replica if its history conflicts with the one that {@code source} describes. */
  void haltIfConflicting(TermHistory own, TermHistory other, String source) {
    String conflict = own.conflictWith(other);
    if (conflict != null) {
      halt(source + " " + conflict);
    }
  }

  /**
   * Halts the stopped replica if it conflicts with the {@code leader} that has removed it, so that
   * its files are preserved.
   *
   * @return false if the removal must wait for another attempt
   */
  boolean compareBeforeRemoval(TermHistory own, Member leader) {
    try (PeerClient client = new PeerClient(node, groupId, leader)) {
      byte[] history = client.ask(TermHistory.REQUEST, HISTORY_TIMEOUT).toByteArray();
      haltIfConflicting(own, TermHistory.decode(history), "the log of leader " + leader.id());
      store();
      return true;
    } catch (IOException failed) {
      LOGGER.debug("group {}: failed to compare with node {}", groupId, leader.id(), failed);
      // An older release has no history to wait for.
      return failed instanceof PeerClient.OlderPeerException;
    }
  }

  /** Has the replica rebuilt from one of the nodes of the {@code majority} that it differs from. */
  void setAside(String reason, List<String> majority) throws IOException {
    boolean isFull = isQuarantineFull();
    synchronized (this) {
      if (isFull) {
        halt(reason + ", and its quarantine is full");
      } else if (isServing()) {
        change(Kind.REBUILDING, majority, reason);
      }
    }
    store();
  }

  /** A forced recovery continues the group without this replica's log. */
  void abandon(String reason) throws IOException {
    synchronized (this) {
      change(Kind.REBUILDING, List.of(), reason);
    }
    store();
  }

  /** The replica differs from another one, and there is no majority. */
  void dispute(String reason) throws IOException {
    synchronized (this) {
      if (isServing()) {
        State current = state.get();
        change(Kind.DISPUTED, current == null ? List.of() : current.sources, reason);
      }
    }
    store();
  }

  /**
   * Preserves the store of a disputed replica that is not a copy, once for each dispute and start.
   * The log is left out, because it is still being written.
   */
  void preserveDisputed(Quarantine.StoreSource store) throws IOException {
    synchronized (preserving) {
      State current = state.get();
      if (current != null && current.kind == Kind.DISPUTED && !isCopy() && !isDisputePreserved) {
        if (isQuarantineFull()) {
          throw new IOException("its store was not preserved, because its quarantine is full");
        }
        preserve(store, null, current.reason);
        isDisputePreserved = true;
      }
    }
  }

  void preserve(Quarantine.StoreSource store, @Nullable Path log, String reason)
      throws IOException {
    synchronized (preserving) {
      Path kept = Quarantine.preserve(node.path("quarantine", groupId), store, log, reason);
      LOGGER.warn("group {}: the replica's files are preserved in {}", groupId, kept);
    }
  }

  boolean isQuarantineFull() throws IOException {
    return Quarantine.preservedCount(node.path("quarantine", groupId)) >= PRESERVED_MAX;
  }

  /** Whether the store was copied from a disputed replica that the operator has not chosen. */
  boolean isCopy() {
    State current = state.get();
    return current != null && current.kind == Kind.DISPUTED && !current.sources.isEmpty();
  }

  /**
   * The state after the snapshot of a disputed replica is installed; null if the operator or a
   * majority chose that source.
   */
  @Nullable State inheritedFrom(Member source) {
    State current = state.get();
    return current != null && current.kind != Kind.DISPUTED && current.sources.contains(source.id())
        ? null
        : new State(
            Kind.DISPUTED,
            List.of(source.id()),
            "it is a copy of the disputed replica on " + source.id());
  }

  /** Records a result of {@link #inheritedFrom} before the installation, which a crash may end. */
  void inherit(State copy) throws IOException {
    synchronized (this) {
      if (isServing()) {
        change(copy.kind, copy.sources, copy.reason);
      }
    }
    store();
  }

  /** The replica's whole store equals those of a majority. */
  void confirm() throws IOException {
    State current = state.get();
    if (current != null && current.kind == Kind.DISPUTED) {
      LOGGER.info("group {}: this replica now agrees with a majority", groupId);
      replace(current, null);
    }
  }

  /** Replaces {@code resolved}, unless another state has followed it. */
  void replace(State resolved, @Nullable State next) throws IOException {
    if (state.compareAndSet(resolved, next) && next == null) {
      isDisputePreserved = false;
    }
    store();
  }

  boolean allowsSource(Member source) {
    State current = state.get();
    return current == null
        || current.kind == Kind.DISPUTED
        || current.sources.isEmpty()
        || current.sources.contains(source.id());
  }

  private void change(Kind kind, List<String> sources, String reason) {
    State next = new State(kind, List.copyOf(sources), reason);
    state.set(next);
    Fault fault = next.fault();
    if (fault != null) {
      fence.accept(fault);
    }
    report();
  }

  private void report() {
    State current = state.get();
    if (current != null) {
      String consequence =
          switch (current.kind) {
            case DISPUTED -> "may have diverged, and keeps serving";
            case HALTED -> "is halted, and keeps its files until 'partita cluster rebuild'";
            case REBUILDING -> "is rebuilt, and its files are preserved in the quarantine";
          };
      LOGGER.error("group {}: this replica {}: {}", groupId, consequence, current.reason);
    }
  }

  /** Makes the current state durable. */
  void store() throws IOException {
    synchronized (storing) {
      State current = state.get();
      if (Objects.equals(current, stored)) {
        return;
      }
      if (current == null) {
        delete(file);
      } else {
        Directories.createDurably(Objects.requireNonNull(file.getParent()));
        ChecksummedFile.write(file, current.encode());
      }
      stored = current;
    }
  }

  private static void delete(Path file) throws IOException {
    if (Files.deleteIfExists(file)) {
      Directories.force(Objects.requireNonNull(file.getParent()));
    }
  }

  /** Preserves the files of a closed replica that is about to be deleted, if it has diverged. */
  static void beforeRemoval(NodeParts node, int groupId) {
    Path file = node.path(DIRECTORY, groupId);
    State state = load(file);
    if (state == null) {
      return;
    }
    try {
      Path kept =
          Quarantine.preserve(
              node.path("quarantine", groupId),
              target -> Quarantine.link(node.path("groups", groupId), target),
              node.logDirectory(groupId),
              state.reason);
      LOGGER.warn("group {}: the removed replica's files are preserved in {}", groupId, kept);
      delete(file);
    } catch (IOException failed) {
      throw new StorageException(
          "failed to preserve the diverged replica of group " + groupId + ": " + failed, failed);
    }
  }
}
