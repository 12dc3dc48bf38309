package dev.partita.backup.disaster;

import dev.partita.backup.archive.ArchivedTable;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.Recovery;
import dev.partita.backup.archive.TableDetails;
import dev.partita.backup.job.EngineAccess;
import dev.partita.backup.job.Workers;
import dev.partita.base.signature.Sha256;
import dev.partita.engine.metadata.MetadataLeadership;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.TableStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Keeps the {@link DatabaseRecord} current during one leadership. Thread-safe; its steps block. */
public final class DatabaseRecorder {
  private static final long INTERVAL_MILLIS = 5_000;

  /** A larger record is checked less often, which bounds the cost for many tables or users. */
  private static final long BYTES_PER_MILLISECOND = 200;

  /** Bounds how long a lost record, or a late upload of a deposed leader, goes uncorrected. */
  private static final long REWRITE_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final EngineAccess engine;
  private final MetadataLeadership leadership;
  private final Databases databases;
  private final DatabaseSource source;

  /** Orders reviews, saves and the requests for them. */
  private final AtomicLong sequence = new AtomicLong();

  private volatile @Nullable String id;
  private volatile List<String> unnamedArchives = List.of();

  /** When the last review began, if it found no archive; otherwise 0. */
  private volatile long emptyAt;

  // Guarded by this.
  private long neededAt;
  private long savedAt;
  private long savedNanos;
  private long savedBytes;
  private byte @Nullable [] savedHash;
  private boolean isDeleted;

  public DatabaseRecorder(
      EngineAccess engine,
      MetadataLeadership leadership,
      Databases databases,
      DatabaseSource source) {
    this.engine = engine;
    this.leadership = leadership;
    this.databases = databases;
    this.source = source;
  }

  /** One pass over the archives of the database. For one thread. */
  public final class Review {
    private final long beganAt = sequence.incrementAndGet();
    private final List<String> unnamed = new ArrayList<>();
    private boolean isEmpty = true;

    private Review() {}

    public void add(Manifest archive) {
      isEmpty = false;
      if (archive.table().details() == null) {
        unnamed.add(archive.id());
      }
    }

    /** Returns the endless task that maintains the record. */
    public Workers.Step finish() {
      unnamedArchives = List.copyOf(unnamed);
      emptyAt = isEmpty ? beganAt : 0;
      return DatabaseRecorder.this::step;
    }
  }

  /** Call it before the first archive is read. Does not block. */
  public Review review() {
    return new Review();
  }

  /** Gives the database its id, once all nodes can read archives that name it. */
  public void identify() throws IOException {
    if (id == null && engine.catalog().format() >= TableDetails.FORMAT) {
      id = databases.createId();
    }
  }

  /** The result of {@link #identify}; null in older formats. Does not block. */
  public @Nullable String id() {
    return id;
  }

  /** A step after which the store has a record that is younger than this call. Does not block. */
  public Workers.Step saveOnce() {
    long requestedAt = sequence.incrementAndGet();
    return () -> saveAfter(requestedAt);
  }

  private synchronized long saveAfter(long requestedAt) throws IOException {
    neededAt = sequence.incrementAndGet();
    if (savedAt < requestedAt) {
      save();
    }
    return Workers.DONE;
  }

  /** The record goes with the last archive: a database without backups leaves nothing behind. */
  private synchronized long step() throws IOException {
    if (emptyAt <= neededAt) {
      save();
    } else if (!isDeleted) {
      String own = databases.ownId();
      if (own != null) {
        leadership.confirm();
        savedHash = null;
        savedAt = 0;
        databases.delete(own);
      }
      isDeleted = true;
    }
    return Math.max(INTERVAL_MILLIS, savedBytes / BYTES_PER_MILLISECOND);
  }

  private void save() throws IOException {
    identify();
    String own = id;
    if (own == null) {
      return;
    }
    long beganAt = sequence.incrementAndGet();
    DatabaseRecord record = describe(own);
    byte[] json =
        Databases.encode(record, engine.catalog().format() < Inventory.FORMAT ? null : inventory());
    byte[] hash = Sha256.of(json);
    long now = engine.clock().monotonicNanos();
    if (!Arrays.equals(hash, savedHash) || now - savedNanos >= REWRITE_NANOS) {
      leadership.confirm();
      // An upload that fails may still have replaced the object.
      savedHash = null;
      isDeleted = false;
      databases.write(own, json);
      savedHash = hash;
      savedNanos = now;
      savedBytes = json.length;
    }
    savedAt = beganAt;
  }

  private Inventory inventory() throws IOException {
    Map<String, Integer> days = new TreeMap<>();
    for (TableDescriptor table : engine.catalog().tables().values()) {
      Recovery recovery = Recovery.of(table);
      if (recovery != null) {
        days.put(table.uuid(), recovery.days());
      }
    }
    return source.inventory().withRecoveryDays(days);
  }

  private DatabaseRecord describe(String own) throws IOException {
    return new DatabaseRecord(
        own,
        engine.identity().region(),
        engine.identity().accountId(),
        source.label(),
        engine.catalog().tables().values().stream()
            .filter(table -> table.status() != TableStatus.DELETING)
            .map(table -> ArchivedTable.of(table, engine.identity(), 0, 0, own))
            .toList(),
        unnamedArchives);
  }
}
