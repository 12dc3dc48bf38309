package dev.partita.storage.rocksdb;

import dev.partita.base.Bytes;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of a store according to its MANIFEST, a log whose records add and remove files. A
 * record is a sequence of fields, each a tag and its content. Source: RocksDB, db/version_edit.h
 * and db/version_edit.cc.
 */
final class Manifest {
  private static final int COMPARATOR = 1;
  private static final int LOG_NUMBER = 2;
  private static final int NEXT_FILE_NUMBER = 3;
  private static final int LAST_SEQUENCE = 4;
  private static final int COMPACT_CURSOR = 5;
  private static final int DELETED_FILE = 6;
  private static final int PREVIOUS_LOG_NUMBER = 9;
  private static final int SMALLEST_NEEDED_LOG = 10;
  private static final int NEW_FILE = 103;
  private static final int COLUMN_FAMILY = 200;
  private static final int COLUMN_FAMILY_ADDED = 201;
  private static final int LARGEST_COLUMN_FAMILY = 203;
  private static final int IN_ATOMIC_GROUP = 300;

  /** Fields with tags from here on have a length and may be skipped. */
  private static final int IGNORABLE = 1 << 13;

  private static final int LAST_PROPERTY = 1;
  private static final int UNIQUE_ID_PROPERTY = 12;
  private static final int KEY_TRAILER_BYTES = Long.BYTES;

  private final Map<Long, StoredFile> files = new HashMap<>();
  private final Map<Long, String> uniqueIds = new HashMap<>();
  private long smallestNeededLog;

  /** Records that take effect only together with those that follow. */
  private final List<Edit> group = new ArrayList<>();

  private Manifest() {}

  /** The changes of one record. */
  private static final class Edit {
    final List<Long> deleted = new ArrayList<>();
    final List<StoredFile> added = new ArrayList<>();
    final Map<Long, String> uniqueIds = new HashMap<>();
    long smallestNeededLog;
    int family;
    int recordsToCome;
  }

  /**
   * Reads the MANIFEST of the store in {@code directory}. Returns null if it is missing or damaged
   * anywhere, since every record matters.
   */
  static @Nullable Manifest read(Path directory) throws IOException {
    Path path = find(directory);
    if (path == null) {
      return null;
    }
    Manifest manifest = new Manifest();
    try (LogRecords records = new LogRecords(path)) {
      for (byte[] record = records.next(); record != null; record = records.next()) {
        manifest.take(edit(ByteBuffer.wrap(record)));
      }
      if (records.damageCount() > 0 || records.isEndDamaged()) {
        return null;
      }
    } catch (BufferUnderflowException | IllegalArgumentException unknown) {
      return null;
    }
    return manifest;
  }

  /** The MANIFEST named in CURRENT, or else the newest. */
  private static @Nullable Path find(Path directory) throws IOException {
    Path current = directory.resolve("CURRENT");
    if (Files.exists(current)) {
      String name = new String(Files.readAllBytes(current), StandardCharsets.ISO_8859_1).strip();
      if (name.matches("MANIFEST-\\d+") && Files.exists(directory.resolve(name))) {
        return directory.resolve(name);
      }
    }
    try (Stream<Path> entries = Files.list(directory)) {
      Optional<Path> newest =
          entries
              .filter(entry -> entry.getFileName().toString().matches("MANIFEST-\\d+"))
              .max(Path::compareTo);
      return newest.orElse(null);
    }
  }

  private void take(Edit edit) {
    group.add(edit);
    if (edit.recordsToCome > 0) {
      return;
    }
    for (Edit complete : group) {
      complete.deleted.forEach(files::remove);
      complete.deleted.forEach(uniqueIds::remove);
      uniqueIds.putAll(complete.uniqueIds);
      for (StoredFile file : complete.added) {
        files.put(file.number(), file.ofFamily(complete.family));
      }
      smallestNeededLog = Math.max(smallestNeededLog, complete.smallestNeededLog);
    }
    group.clear();
  }

  private static Edit edit(ByteBuffer record) {
    Edit edit = new Edit();
    while (record.hasRemaining()) {
      int tag = (int) number(record);
      switch (tag) {
        case LOG_NUMBER,
            NEXT_FILE_NUMBER,
            LAST_SEQUENCE,
            PREVIOUS_LOG_NUMBER,
            LARGEST_COLUMN_FAMILY ->
            number(record);
        case SMALLEST_NEEDED_LOG -> edit.smallestNeededLog = number(record);
        case COLUMN_FAMILY -> edit.family = (int) number(record);
        case IN_ATOMIC_GROUP -> edit.recordsToCome = (int) number(record);
        case COMPARATOR, COLUMN_FAMILY_ADDED -> bytes(record);
        case COMPACT_CURSOR -> {
          number(record);
          bytes(record);
        }
        case DELETED_FILE -> {
          number(record);
          edit.deleted.add(number(record));
        }
        case NEW_FILE -> edit.added.add(file(record, edit));
        default -> {
          if (tag < IGNORABLE) {
            throw new IllegalArgumentException("unknown tag " + tag);
          }
          bytes(record);
        }
      }
    }
    return edit;
  }

  private static StoredFile file(ByteBuffer record, Edit edit) {
    number(record); // level
    long number = number(record);
    number(record); // size
    Bytes first = key(bytes(record));
    Bytes last = key(bytes(record));
    number(record); // smallest sequence number
    long lastSequence = number(record);
    for (long tag = number(record); tag != LAST_PROPERTY; tag = number(record)) {
      byte[] property = bytes(record);
      if (tag == UNIQUE_ID_PROPERTY && property.length > 0) {
        edit.uniqueIds.put(number, HexFormat.of().formatHex(property));
      }
    }
    return new StoredFile(number, 0, first, last, lastSequence);
  }

  private static Bytes key(byte[] written) {
    return Bytes.copyOf(written, 0, written.length - KEY_TRAILER_BYTES);
  }

  private static long number(ByteBuffer record) {
    long number = Varints.read(record);
    if (number < 0) {
      throw new IllegalArgumentException("a number is missing");
    }
    return number;
  }

  private static byte[] bytes(ByteBuffer record) {
    long length = number(record);
    if (length > record.remaining()) {
      throw new IllegalArgumentException("a text is missing");
    }
    byte[] bytes = new byte[(int) length];
    record.get(bytes);
    return bytes;
  }

  /** The data files of the store. */
  Collection<StoredFile> files() {
    return files.values();
  }

  /** As {@link CheckpointFiles#ids}. */
  Map<String, String> uniqueIds() {
    Map<String, String> byName = new HashMap<>();
    for (StoredFile file : files.values()) {
      String id = uniqueIds.get(file.number());
      if (id != null) {
        byName.put(file.name(), id);
      }
    }
    return byName;
  }

  /** The number of the first write-ahead log that contains data missing in the data files. */
  long smallestNeededLog() {
    return smallestNeededLog;
  }
}
