package dev.partita.backup.disaster;

import dev.partita.backup.archive.ArchivedTable;
import dev.partita.backup.archive.Manifest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The restores that bring back one database, and what they do not bring back. */
public final class DisasterPlan {
  private final StoredDatabase database;
  private final List<String> problems = new ArrayList<>();
  private final List<String> leftOut = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<Manifest> archives = new ArrayList<>();

  /** Plans the tables of a database without an inventory. */
  public DisasterPlan(StoredDatabase database) {
    this(database, null);
  }

  /** Plans the tables of a database. */
  public DisasterPlan(StoredDatabase database, @Nullable Inventory inventory) {
    this.database = database;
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
    leftOut.addAll(RestoredSettings.leftOut(last != null && usesRecord ? last : newest.table()));
    if (newest.recoveryDays() == 0 && found.stream().anyMatch(Databases::isLive)) {
      leftOut.add(
          name + ": point-in-time recovery, which had not finished its first copy. Enable it");
    }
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
