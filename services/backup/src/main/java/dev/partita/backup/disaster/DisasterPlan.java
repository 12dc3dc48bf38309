package dev.partita.backup.disaster;

import dev.partita.backup.archive.ArchivedTable;
import dev.partita.backup.archive.Manifest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The restores that bring back one database, and what they do not bring back. */
public final class DisasterPlan {
  /** Archives that stopped within this time of the last one are restored to a common moment. */
  public static final long COMMON_MILLIS = 60_000;

  /** Archives that keep up end within this time of each other. */
  private static final long CURRENT_MILLIS = 10_000;

  private static final int NAMES_MAX = 10;

  private final StoredDatabase database;
  private final @Nullable Map<String, Integer> recoveryDays;
  private final long nowMillis;

  /** Where the tables that are restored from their current recovery archive end. */
  private final Map<String, Long> endMillis = new TreeMap<>();

  private final List<String> problems = new ArrayList<>();
  private final List<String> leftOut = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<Manifest> archives = new ArrayList<>();

  /**
   * Plans the tables of a database.
   *
   * @param hasProgress whether the store has the database's progress object
   */
  public DisasterPlan(
      StoredDatabase database, @Nullable Inventory inventory, boolean hasProgress, long nowMillis) {
    this.database = database;
    this.recoveryDays = inventory == null ? null : inventory.recoveryDays();
    this.nowMillis = nowMillis;
    DatabaseRecord record = database.record();
    Map<String, ArchivedTable> present = new TreeMap<>();
    if (record != null) {
      record.tables().forEach(table -> present.put(table.name(), table));
    }
    Map<String, List<Manifest>> byName = new TreeMap<>();
    present.keySet().forEach(name -> byName.put(name, new ArrayList<>()));
    for (Manifest archive : database.archives()) {
      byName.computeIfAbsent(archive.table().name(), _ -> new ArrayList<>()).add(archive);
    }
    byName.forEach((name, found) -> plan(name, found, present.get(name)));
    checkEnds(/* lacksProgress= */ inventory != null && !hasProgress);
    if (database.unnamed()) {
      notes.add(
          "archives before format 7 do not name their database: check that all tables are yours."
              + " They have no resource policies, users, roles, policies, alarms, auto scaling,"
              + " warm throughput, Contributor Insights, replicas or Kinesis destinations; set"
              + " these before you admit clients");
    } else if (record == null) {
      problems.add(
          Objects.requireNonNullElse(
                  database.problem(), "archive file databases/" + database.id() + " is missing")
              + "; only what the archives of the tables contain is restored");
    }
    if (inventory != null) {
      leftOut.addAll(inventory.leftOut());
    } else if (!database.unnamed()) {
      notes.add(
          "users, roles, policies, alarms and auto scaling need a database record of format 8;"
              + " create them again, and set the mode of access control before you admit clients");
    }
  }

  /**
   * @param last the table as the database had it last; null if it was deleted or that is unknown
   */
  private void plan(String name, List<Manifest> found, @Nullable ArchivedTable last) {
    List<Manifest> usable = found.stream().filter(each -> each.timeline().isRestorable()).toList();
    List<Manifest> current =
        usable.stream()
            .filter(each -> last != null && each.table().uuid().equals(last.uuid()))
            .toList();
    List<Manifest> candidates = current.isEmpty() ? usable : current;
    Manifest newest =
        candidates.stream().max(Comparator.comparingLong(Manifest::time)).orElse(null);
    if (newest == null) {
      if (found.isEmpty()) {
        leftOut.add(name + ": the table, which has no archive");
      } else {
        problems.add("table " + name + " has only an incomplete archive");
      }
      return;
    }
    if (last != null && current.isEmpty()) {
      leftOut.add(name + ": the table as it was created last; only an earlier one has an archive");
    }
    if (newest.kind() == Manifest.Kind.SYSTEM) {
      notes.add(
          name + " was deleted and is not restored; its last state is archive " + newest.id());
      return;
    }
    if (last == null && database.record() != null) {
      notes.add(name + " was deleted, but has an archive and is restored");
    }
    archives.addAll(candidates);
    boolean usesRecord = !current.isEmpty() && !Databases.isLive(newest);
    ArchivedTable settings = last != null && usesRecord ? last : newest.table();
    leftOut.addAll(RestoredSettings.leftOut(settings));
    checkTimeToLive(newest, settings);
    if (Databases.isLive(newest)) {
      endMillis.put(name, endMillis(newest));
    } else if (current.stream().noneMatch(Databases::isLive)) {
      checkRecovery(newest, found);
    }
    if (recoveryDays == null
        && newest.recoveryDays() == 0
        && found.stream().anyMatch(Databases::isLive)) {
      leftOut.add(
          name + ": point-in-time recovery, which had not finished its first copy. Enable it");
    }
  }

  private void checkTimeToLive(Manifest restored, ArchivedTable last) {
    if (RestoredSettings.timeToLive(restored, last, nowMillis) != null) {
      return;
    }
    if (last.timeToLive() != null && RestoredSettings.isLongAgo(restored, nowMillis)) {
      leftOut.add(
          ("%s: time to live on %s, because the clock is %d days past the archive. If the clock is"
                  + " right, call UpdateTimeToLive")
              .formatted(
                  last.name(),
                  last.timeToLive(),
                  TimeUnit.MILLISECONDS.toDays(nowMillis - endMillis(restored))));
    } else if (last.timeToLive() != null) {
      leftOut.add(
          "%s: time to live on %s, which was enabled after the restored time. Call UpdateTimeToLive"
              .formatted(last.name(), last.timeToLive()));
    } else if (restored.table().timeToLive() != null) {
      notes.add(last.name() + ": time to live was disabled after the restored time, and stays off");
    }
  }

  /** A table with point-in-time recovery is expected back as of the last seconds. */
  private void checkRecovery(Manifest chosen, List<Manifest> found) {
    String uuid = chosen.table().uuid();
    List<Manifest> unfinished =
        found.stream()
            .filter(each -> Databases.isLive(each) && each.table().uuid().equals(uuid))
            .toList();
    long end = endMillis(chosen);
    String changes = chosen.table().name() + ": its changes after " + Instant.ofEpochMilli(end);
    if (unfinished.isEmpty() && recoveryDays != null && recoveryDays.containsKey(uuid)) {
      leftOut.add(changes + ". Its point-in-time recovery archive is missing");
    } else if (unfinished.stream().anyMatch(each -> lastMillis(each) > end + CURRENT_MILLIS)) {
      leftOut.add(changes + ". Point-in-time recovery had not finished its copy of the table");
    }
  }

  /** Names the archives that lack changes, or that move the common time back. */
  private void checkEnds(boolean lacksProgress) {
    long newest = endMillis.values().stream().mapToLong(Long::longValue).max().orElse(0);
    String late = lagging(newest, CURRENT_MILLIS, lacksProgress ? Long.MAX_VALUE : COMMON_MILLIS);
    if (lacksProgress) {
      if (late != null) {
        leftOut.add(
            ("the last changes: archive file progress/%s is missing, and %s. If the bucket is a"
                    + " copy, copy that file too and restore into an empty database")
                .formatted(database.id(), late));
      }
      return;
    }
    if (late != null) {
      notes.add(
          "the common time is earlier than usual: %s. 'partita backup restore ID' restores a"
                  .formatted(late)
              + " table's latest state");
    }
    String stuck = lagging(newest, COMMON_MILLIS, Long.MAX_VALUE);
    if (stuck != null) {
      leftOut.add("the last changes: " + stuck);
    }
  }

  /** Describes the archives whose lag is above the first bound and within the second. */
  private @Nullable String lagging(long newest, long aboveMillis, long withinMillis) {
    List<String> names = new ArrayList<>();
    long lagMax = 0;
    for (Map.Entry<String, Long> end : endMillis.entrySet()) {
      long lag = newest - end.getValue();
      if (lag > aboveMillis && lag <= withinMillis) {
        names.add(end.getKey());
        lagMax = Math.max(lagMax, lag);
      }
    }
    return names.isEmpty()
        ? null
        : "the recovery archives of %s%s end up to %d s before the newest"
            .formatted(
                String.join(", ", names.subList(0, Math.min(names.size(), NAMES_MAX))),
                names.size() > NAMES_MAX ? " and " + (names.size() - NAMES_MAX) + " more" : "",
                lagMax / 1_000);
  }

  private long endMillis(Manifest archive) {
    return archive.asOfMillis(archive.time(), nowMillis);
  }

  /** The last sign of life of an archive that is not restorable. */
  private long lastMillis(Manifest archive) {
    return archive.asOfMillis(Math.max(archive.time(), archive.timeline().closed()), nowMillis);
  }

  /** The candidates: the newest archive of each table is restored. */
  public List<Manifest> archives() {
    return archives;
  }

  /** Damage in the store. */
  public List<String> problems() {
    return problems;
  }

  /** What the database had and does not get back, each with what to do. */
  public List<String> leftOut() {
    return leftOut;
  }

  /** What the operator should know besides. */
  public List<String> notes() {
    return notes;
  }
}
