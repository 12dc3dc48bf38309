package dev.partita.conformance.migrate;

import dev.partita.client.JsonTree;
import dev.partita.conformance.migrate.SimulatedAws.Refusal;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongSupplier;

/** A stream that uses the freedoms which AWS's documents leave it. The caller synchronizes. */
final class SimulatedStream {
  private static final long RETENTION = Duration.ofHours(24).toMillis();
  private static final long SHARD_LIFE = Duration.ofHours(4).toMillis();
  private static final long ITERATOR_LIFE = Duration.ofMinutes(15).toMillis();
  private static final long SEQUENCE_BASE = 100_000_000_000_000_000L;
  private static final int SLOTS = 64;
  private static final int OPEN_SHARDS_MAX = 3;

  final String viewType;

  /** If positive, the empty pages before the first record of each iterator but LATEST. */
  int emptyPages;

  /** How often a trimmed position was refused. */
  int refusedPositions;

  private final Random random;
  private final LongSupplier clock;
  private final Map<String, Shard> shards = new LinkedHashMap<>();
  private long sequence;

  private record Change(long sequence, long millis, long visibleMillis, Map<String, ?> json) {}

  private final class Shard {
    final String id;
    final String parent;
    final int firstSlot;
    final int endSlot;
    final long opened;
    final long listed;
    final long start = ++sequence;
    final List<Change> changes = new ArrayList<>();
    long closed;
    long end;

    Shard(String parent, int firstSlot, int endSlot, long opened) {
      this.id = "shardId-%020d-%08x".formatted(opened, start);
      this.parent = parent;
      this.firstSlot = firstSlot;
      this.endSlot = endSlot;
      this.opened = opened;
      listed = opened + random.nextInt(700);
      shards.put(id, this);
    }

    /** When the record at or before a position was written, or else the shard opened. */
    long millisAt(long position) {
      return changes.stream()
          .filter(change -> change.sequence <= position)
          .mapToLong(Change::millis)
          .max()
          .orElse(opened);
    }
  }

  SimulatedStream(String viewType, Random random, LongSupplier clock) {
    this.viewType = viewType;
    this.random = random;
    this.clock = clock;
    long now = clock.getAsLong();
    new Shard("", 0, SLOTS / 2, now - 1_000 - random.nextLong(SHARD_LIFE / 8));
    new Shard("", SLOTS / 2, SLOTS, now - SHARD_LIFE / 8 - random.nextLong(SHARD_LIFE / 2));
  }

  private List<Shard> open() {
    return shards.values().stream().filter(shard -> shard.closed == 0).toList();
  }

  /** Replaces the shards that are four hours old, and forgets those that have expired. */
  void age() {
    long now = clock.getAsLong();
    open().stream().filter(shard -> now - shard.opened > SHARD_LIFE).forEach(this::roll);
    shards.values().removeIf(shard -> shard.closed != 0 && now - shard.closed > RETENTION);
  }

  void rollAny() {
    roll(open().get(random.nextInt(open().size())));
  }

  private void roll(Shard shard) {
    boolean splits = open().size() < OPEN_SHARDS_MAX && random.nextInt(3) == 0;
    shard.closed = clock.getAsLong();
    shard.end = ++sequence;
    int middle = splits ? (shard.firstSlot + shard.endSlot) / 2 : shard.endSlot;
    new Shard(shard.id, shard.firstSlot, middle, shard.closed);
    if (splits) {
      new Shard(shard.id, middle, shard.endSlot, shard.closed);
    }
  }

  /** Records a change. An image without a value is an absent item. */
  void add(JsonTree key, JsonTree before, JsonTree after, boolean isByService) {
    int slot = Math.floorMod((key.get("p").json().hashCode() * 31) >> 3, SLOTS);
    Shard shard =
        open().stream()
            .filter(s -> s.firstSlot <= slot && slot < s.endSlot)
            .findAny()
            .orElseThrow();
    long now = clock.getAsLong();
    Map<String, Object> change = new HashMap<>();
    change.put("ApproximateCreationDateTime", BigDecimal.valueOf(now / 1_000));
    change.put("Keys", key);
    change.put("SequenceNumber", text(++sequence));
    if (after.isThere() && viewType.contains("NEW")) {
      change.put("NewImage", after);
    }
    if (before.isThere() && viewType.contains("OLD")) {
      change.put("OldImage", before);
    }
    Map<String, Object> json = new HashMap<>();
    json.put("eventID", "event-" + sequence);
    json.put("eventName", !after.isThere() ? "REMOVE" : before.isThere() ? "MODIFY" : "INSERT");
    json.put("dynamodb", change);
    if (isByService) {
      json.put("userIdentity", Map.of("Type", "Service", "PrincipalId", "dynamodb.amazonaws.com"));
    }
    shard.changes.add(new Change(sequence, now, now + random.nextInt(200), json));
  }

  private static String text(long number) {
    return (SEQUENCE_BASE + number) + "000";
  }

  Map<String, ?> describe(JsonTree request) {
    JsonTree parent = request.get("ShardFilter").get("ShardId");
    String after = request.get("ExclusiveStartShardId").text();
    List<Shard> listed =
        shards.values().stream()
            .filter(shard -> shard.listed <= clock.getAsLong() && shard.id.compareTo(after) > 0)
            .filter(shard -> !parent.isThere() || parent.is(shard.parent))
            .sorted((one, other) -> one.id.compareTo(other.id))
            .toList();
    List<Shard> page = listed.subList(0, Math.min(listed.size(), 8));
    Map<String, Object> stream = new HashMap<>();
    stream.put("StreamStatus", "ENABLED");
    stream.put("Shards", page.stream().map(SimulatedStream::json).toList());
    if (page.size() < listed.size()) {
      stream.put("LastEvaluatedShardId", page.getLast().id);
    }
    return Map.of("StreamDescription", stream);
  }

  private static Map<String, ?> json(Shard shard) {
    Map<String, Object> range = new HashMap<>(Map.of("StartingSequenceNumber", text(shard.start)));
    if (shard.closed != 0) {
      range.put("EndingSequenceNumber", text(shard.end));
    }
    return shard.parent.isEmpty()
        ? Map.of("ShardId", shard.id, "SequenceNumberRange", range)
        : Map.of("ShardId", shard.id, "SequenceNumberRange", range, "ParentShardId", shard.parent);
  }

  private Shard shard(String id) {
    Shard shard = shards.get(id);
    if (shard == null) {
      throw new Refusal("ResourceNotFoundException");
    }
    return shard;
  }

  Map<String, ?> iterator(JsonTree request) {
    Shard shard = shard(request.get("ShardId").text());
    long horizon = clock.getAsLong() - RETENTION;
    String type = request.get("ShardIteratorType").text();
    if (type.equals("LATEST")) {
      return Map.of("ShardIterator", iterator(shard, sequence, 0));
    }
    long after = shard.start;
    if (type.equals("TRIM_HORIZON")) {
      for (Change change : shard.changes) {
        after = change.millis < horizon ? change.sequence : after;
      }
    } else {
      after = Long.parseLong(request.get("SequenceNumber").text().substring(0, 18)) - SEQUENCE_BASE;
      if (shard.millisAt(after) < horizon) {
        refusedPositions++;
        throw new Refusal("TrimmedDataAccessException");
      }
      after -= type.equals("AT_SEQUENCE_NUMBER") ? 1 : 0;
    }
    int empty = emptyPages > 0 ? emptyPages : random.nextInt(random.nextInt(3) == 0 ? 95 : 4);
    return Map.of("ShardIterator", iterator(shard, after, empty));
  }

  private String iterator(Shard shard, long after, int empty) {
    return shard.id + "|" + after + "|" + empty + "|" + clock.getAsLong();
  }

  Map<String, ?> records(JsonTree request) {
    String[] iterator = request.get("ShardIterator").text().split("\\|", -1);
    long now = clock.getAsLong();
    if (now - Long.parseLong(iterator[3]) > ITERATOR_LIFE) {
      throw new Refusal("ExpiredIteratorException");
    }
    Shard shard = shard(iterator[0]);
    long after = Long.parseLong(iterator[1]);
    int empty = Integer.parseInt(iterator[2]);
    if (empty > 0) {
      return Map.of("Records", List.of(), "NextShardIterator", iterator(shard, after, empty - 1));
    }
    List<Change> rest = shard.changes.stream().filter(change -> change.sequence > after).toList();
    if (!rest.isEmpty() && now - rest.getFirst().millis > RETENTION) {
      throw new Refusal("TrimmedDataAccessException");
    }
    List<Change> page =
        rest.stream()
            .takeWhile(change -> change.visibleMillis <= now)
            .limit(20 + random.nextInt(200))
            .toList();
    List<?> records = page.stream().map(Change::json).toList();
    if (shard.closed != 0 && page.size() == rest.size()) {
      return Map.of("Records", records);
    }
    String next =
        page.isEmpty()
            ? iterator(shard, after, 0)
            : iterator(
                shard,
                page.getLast().sequence,
                random.nextInt(now - page.getLast().millis > 60_000 ? 60 : 2));
    return Map.of("Records", records, "NextShardIterator", next);
  }
}
