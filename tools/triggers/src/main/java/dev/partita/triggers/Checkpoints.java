package dev.partita.triggers;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import dev.partita.base.lock.LockedFile;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Stores in a file how far each shard was delivered. A change is on disk when its method returns:
 * the new file is forced to disk and renamed to the old name, and the directory is forced. Shards
 * that save at the same time share one write. A lock on a second file keeps other consumers away.
 * Thread-safe.
 *
 * <p>The file is one JSON object: {@code version} (1), {@code streamArn}, and {@code shards}, an
 * object with a position for each shard: {@code {"after":"4711"}}, {@code {"finished":true}},
 * {@code {"trimHorizon":true}} or {@code {"latestSince":"2026-01-01T00:00:00Z"}}. The optional
 * object {@code times} has the {@link ShardTimes} of shards, as {@code existedAt} and {@code
 * currentAt}, and the optional object {@code consumer} the {@code id} and {@code label} of a {@link
 * ConsumerIdentity}; earlier releases skip both.
 */
final class Checkpoints implements AutoCloseable {
  private static final int VERSION = 1;

  private final @Nullable Path file;
  private final String streamArn;
  private final @Nullable ConsumerIdentity consumer;
  private final @Nullable LockedFile lockFile;
  private final Object state = new Object();
  private final Map<String, Position> positions;
  private final Map<String, ShardTimes> times;
  private final boolean isNew;
  private final ReentrantLock writing = new ReentrantLock();
  private long changes;
  private long written;

  private Checkpoints(
      @Nullable Path file,
      String streamArn,
      @Nullable LockedFile lockFile,
      Contents contents,
      boolean isNew) {
    this.isNew = isNew;
    this.file = file;
    this.streamArn = streamArn;
    this.lockFile = lockFile;
    this.consumer = contents.consumer;
    this.positions = contents.positions;
    this.times = contents.times;
  }

  /** Positions that are lost when the consumer ends. */
  static Checkpoints inMemory(String streamArn) {
    return new Checkpoints(null, streamArn, null, new Contents(), /* isNew= */ true);
  }

  /**
   * Takes the lock and reads the file if it exists.
   *
   * @param predecessor the id of another consumer whose checkpoint this one may take over
   * @throws TriggerException if another consumer has the lock, or if the file belongs to another
   *     stream or consumer, or has another format
   */
  static Checkpoints open(
      Path file, String streamArn, ConsumerIdentity consumer, @Nullable String predecessor)
      throws IOException, TriggerException {
    Path absolute = file.toAbsolutePath().normalize();
    LockedFile lockFile = lock(absolute);
    try {
      boolean isNew = !Files.exists(absolute);
      if (isNew && predecessor != null) {
        throw new TriggerException("there is no checkpoint " + absolute + " to take over");
      }
      Contents contents = isNew ? new Contents() : read(absolute, streamArn);
      ConsumerIdentity owner = contents.consumer;
      boolean isOwn = owner != null && owner.id().equals(consumer.id());
      if (owner != null && !isOwn && !owner.id().equals(predecessor)) {
        // A command that has never delivered anything is usually corrected next.
        if (!contents.positions.values().stream()
            .allMatch(Position.TrimHorizon.class::isInstance)) {
          throw foreign(absolute, owner);
        }
        contents = new Contents();
        isNew = true;
      }
      contents.consumer = consumer;
      Checkpoints opened = new Checkpoints(absolute, streamArn, lockFile, contents, isNew);
      if (!isNew && !isOwn) {
        opened.saveAll(Map.of());
      }
      return opened;
    } catch (IOException | TriggerException e) {
      lockFile.close();
      throw e;
    }
  }

  private static TriggerException foreign(Path file, ConsumerIdentity owner) {
    return new TriggerException(
        ("the checkpoint %s belongs to another consumer (%s), with another target or other filters;"
                + " give this one its own with --checkpoint FILE, or add --take-over %s to continue"
                + " where that one stopped")
            .formatted(file, owner.label(), owner.id()));
  }

  private static LockedFile lock(Path file) throws IOException, TriggerException {
    Path path = file.resolveSibling(file.getFileName() + ".lock");
    LockedFile locked;
    try {
      locked = LockedFile.tryOpen(path);
    } catch (NoSuchFileException e) {
      throw new TriggerException("there is no directory for the checkpoint " + file, e);
    } catch (IOException e) {
      throw new TriggerException("cannot write beside the checkpoint " + file + ": " + e, e);
    }
    if (locked == null) {
      throw new TriggerException("another consumer is using the checkpoint " + file);
    }
    return locked;
  }

  private static Contents read(Path file, String streamArn) throws IOException, TriggerException {
    Contents contents = new Contents();
    try (JsonParser parser = JsonFields.FACTORY.createParser(Files.readAllBytes(file))) {
      parser.nextToken();
      JsonFields.object(parser, name -> contents.field(parser, name));
    } catch (IOException e) {
      throw new TriggerException("cannot read the checkpoint " + file + ": " + e.getMessage(), e);
    }
    if (contents.version != VERSION) {
      throw new TriggerException(
          "the checkpoint " + file + " is of version " + contents.version + ", not " + VERSION);
    }
    if (!streamArn.equals(contents.streamArn)) {
      throw new TriggerException(
          "the checkpoint %s belongs to the stream %s, not to %s; read that one to its end with its"
                  .formatted(file, contents.streamArn, streamArn)
              + " ARN, or start again with another checkpoint");
    }
    return contents;
  }

  /** The content of the file. */
  private static final class Contents {
    private int version;
    private @Nullable String streamArn;
    private @Nullable ConsumerIdentity consumer;
    private final Map<String, Position> positions = new HashMap<>();
    private final Map<String, ShardTimes> times = new HashMap<>();

    void field(JsonParser parser, String name) throws IOException {
      switch (name) {
        case "version" -> version = parser.getIntValue();
        case "streamArn" -> streamArn = JsonFields.string(parser);
        case "consumer" -> consumer = consumer(parser);
        case "shards" ->
            JsonFields.object(parser, shardId -> positions.put(shardId, position(parser)));
        case "times" -> JsonFields.object(parser, shardId -> times.put(shardId, times(parser)));
        default -> parser.skipChildren();
      }
    }

    private static ConsumerIdentity consumer(JsonParser parser) throws IOException {
      Map<String, String> members = new HashMap<>();
      JsonFields.object(parser, name -> members.put(name, JsonFields.string(parser)));
      String id = members.get("id");
      if (id == null) {
        throw new JsonParseException(parser, "a consumer without an id");
      }
      return new ConsumerIdentity(id, members.getOrDefault("label", id));
    }

    private static ShardTimes times(JsonParser parser) throws IOException {
      Map<String, Instant> members = new HashMap<>();
      JsonFields.object(parser, name -> members.put(name, instant(parser)));
      Instant existedAt = members.get("existedAt");
      Instant currentAt = members.get("currentAt");
      if (existedAt == null || currentAt == null) {
        throw new JsonParseException(parser, "a shard without its times");
      }
      return new ShardTimes(existedAt, currentAt);
    }

    private static Instant instant(JsonParser parser) throws IOException {
      try {
        return Instant.parse(JsonFields.string(parser));
      } catch (DateTimeParseException invalid) {
        throw new JsonParseException(parser, "an invalid time", invalid);
      }
    }

    private static Position position(JsonParser parser) throws IOException {
      Position[] position = new Position[1];
      JsonFields.object(
          parser,
          name ->
              position[0] =
                  switch (name) {
                    case "after" -> new Position.After(JsonFields.string(parser));
                    case "finished" -> new Position.Finished();
                    case "trimHorizon" -> new Position.TrimHorizon();
                    case "latestSince" -> new Position.Latest(instant(parser));
                    default -> throw new IOException("unknown position " + name);
                  });
      if (position[0] == null) {
        throw new IOException("a shard without a position");
      }
      return position[0];
    }
  }

  /** Whether there was no file, so that this stream is read for the first time. */
  boolean isNew() {
    return isNew;
  }

  /** The shards that have a position. */
  Set<String> shardIds() {
    synchronized (state) {
      return Set.copyOf(positions.keySet());
    }
  }

  /** The shards that have a position or times. */
  Set<String> visitedShardIds() {
    synchronized (state) {
      Set<String> ids = new HashSet<>(positions.keySet());
      ids.addAll(times.keySet());
      return ids;
    }
  }

  Optional<Position> position(String shardId) {
    synchronized (state) {
      return Optional.ofNullable(positions.get(shardId));
    }
  }

  Optional<ShardTimes> times(String shardId) {
    synchronized (state) {
      return Optional.ofNullable(times.get(shardId));
    }
  }

  /** Adds to what is known about the times of a shard. The file changes with the next save. */
  void note(String shardId, ShardTimes known) {
    synchronized (state) {
      times.merge(shardId, known, ShardTimes::and);
    }
  }

  /** Saves the position of a shard. */
  void save(String shardId, Position position) throws IOException {
    saveAll(Map.of(shardId, position));
  }

  /** Saves the positions of several shards. */
  void saveAll(Map<String, Position> changed) throws IOException {
    long mine;
    synchronized (state) {
      positions.putAll(changed);
      mine = ++changes;
    }
    write(mine);
  }

  /** Removes all other shards. The file changes with the next save. */
  void retain(Collection<String> shardIds) {
    synchronized (state) {
      positions.keySet().retainAll(shardIds);
      times.keySet().retainAll(shardIds);
    }
  }

  private void write(long upTo) throws IOException {
    writing.lock();
    try {
      if (file == null || written >= upTo) {
        return;
      }
      Map<String, Position> snapshot;
      Map<String, ShardTimes> timesSnapshot;
      long included;
      synchronized (state) {
        snapshot = new TreeMap<>(positions);
        timesSnapshot = new TreeMap<>(times);
        included = changes;
      }
      replaceFile(file, snapshot, timesSnapshot);
      written = included;
    } finally {
      writing.unlock();
    }
  }

  private void replaceFile(Path file, Map<String, Position> snapshot, Map<String, ShardTimes> known)
      throws IOException {
    Path next = file.resolveSibling(file.getFileName() + ".new");
    // Not a FileChannel: the interrupt that ends a shard's thread would close it.
    try (FileOutputStream out = new FileOutputStream(next.toFile());
        JsonGenerator json = JsonFields.FACTORY.createGenerator(out, JsonEncoding.UTF8)) {
      json.writeStartObject();
      json.writeNumberField("version", VERSION);
      json.writeStringField("streamArn", streamArn);
      if (consumer != null) {
        json.writeObjectFieldStart("consumer");
        json.writeStringField("id", consumer.id());
        json.writeStringField("label", consumer.label());
        json.writeEndObject();
      }
      json.writeObjectFieldStart("shards");
      for (Map.Entry<String, Position> shard : snapshot.entrySet()) {
        json.writeObjectFieldStart(shard.getKey());
        write(json, shard.getValue());
        json.writeEndObject();
      }
      json.writeEndObject();
      json.writeObjectFieldStart("times");
      for (Map.Entry<String, ShardTimes> shard : known.entrySet()) {
        json.writeObjectFieldStart(shard.getKey());
        json.writeStringField("existedAt", shard.getValue().existedAt().toString());
        json.writeStringField("currentAt", shard.getValue().currentAt().toString());
        json.writeEndObject();
      }
      json.writeEndObject();
      json.writeEndObject();
      json.flush();
      out.getFD().sync();
    }
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    Directories.force(file.getParent());
  }

  private static void write(JsonGenerator json, Position position) throws IOException {
    switch (position) {
      case Position.TrimHorizon _ -> json.writeBooleanField("trimHorizon", true);
      case Position.Latest(Instant since) -> json.writeStringField("latestSince", since.toString());
      case Position.After(String sequenceNumber) -> json.writeStringField("after", sequenceNumber);
      case Position.Finished _ -> json.writeBooleanField("finished", true);
    }
  }

  @Override
  public void close() throws IOException {
    if (lockFile != null) {
      lockFile.close();
    }
  }
}
