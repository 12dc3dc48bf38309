package dev.partita.backup.disaster;

import dev.partita.backup.archive.ArchivedTable;
import dev.partita.backup.archive.Archives;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.TableDetails;
import dev.partita.backup.job.PermanentFailure;
import dev.partita.backup.store.ObjectStoreException;
import dev.partita.base.arn.Arn;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What the object store has of one database.
 *
 * @param id {@code unnamed-REGION-ACCOUNT} for the archives of a region that name no database
 * @param region empty if only an unreadable record is left
 * @param record null if it is missing or unreadable
 * @param problem why the record is unreadable
 */
public record StoredDatabase(
    String id,
    String region,
    boolean isOwn,
    List<Manifest> archives,
    @Nullable DatabaseRecord record,
    @Nullable String problem) {
  private static final String UNNAMED = "unnamed-";

  /** Stands for the id of this database until it has one. */
  private static final String OWN = "this";

  /** Sorts the archives by database. */
  public static List<StoredDatabase> all(
      Databases databases, Archives ownArchives, List<Manifest> archives) throws IOException {
    Map<String, DatabaseRecord> records = new HashMap<>();
    Map<String, String> problems = new HashMap<>();
    for (String id : databases.list()) {
      try {
        DatabaseRecord record = databases.read(id);
        if (record != null) {
          records.put(id, record);
        }
      } catch (PermanentFailure unreadable) {
        problems.put(id, String.valueOf(unreadable.getMessage()));
      } catch (ObjectStoreException rejected) {
        problems.put(id, rejected.keyProblemOrThrow());
      }
    }
    Set<String> own = new HashSet<>();
    ownArchives.records().forEach(record -> own.add(record.manifest().id()));
    String ownId = Objects.requireNonNullElse(databases.ownId(), OWN);
    return group(archives, records, problems, ownId, own);
  }

  /** An archive without a name belongs to the database that is known to have had its table. */
  static List<StoredDatabase> group(
      List<Manifest> archives,
      Map<String, DatabaseRecord> records,
      Map<String, String> problems,
      String ownId,
      Set<String> ownArchives) {
    Map<String, String> byArchive = new HashMap<>();
    records.forEach(
        (id, record) -> record.unnamedArchives().forEach(each -> byArchive.put(each, id)));
    Map<String, String> byTable = new HashMap<>();
    records.forEach((id, record) -> record.tables().forEach(each -> byTable.put(each.uuid(), id)));
    for (Manifest archive : archives) {
      TableDetails details = archive.table().details();
      String id = details == null ? byArchive.get(archive.id()) : details.database();
      if (id != null) {
        byTable.putIfAbsent(archive.table().uuid(), id);
      }
    }
    Map<String, List<Manifest>> grouped = new TreeMap<>();
    records.keySet().forEach(id -> grouped.put(id, new ArrayList<>()));
    problems.keySet().forEach(id -> grouped.put(id, new ArrayList<>()));
    for (Manifest archive : archives) {
      ArchivedTable table = archive.table();
      TableDetails details = table.details();
      String id =
          details == null
              ? byTable.getOrDefault(
                  table.uuid(), UNNAMED + region(table) + "-" + arn(table).account())
              : details.database();
      grouped
          .computeIfAbsent(ownArchives.contains(archive.id()) ? ownId : id, _ -> new ArrayList<>())
          .add(archive);
    }
    List<StoredDatabase> all = new ArrayList<>();
    grouped.forEach((id, found) -> {
      DatabaseRecord record = records.get(id);
      String region = found.isEmpty() ? "" : region(found.getLast().table());
      all.add(
          new StoredDatabase(
              id,
              record == null ? region : record.region(),
              id.equals(ownId),
              found,
              record,
              problems.get(id)));
    });
    return all;
  }

  /** The region in which a table was archived. */
  public static String region(ArchivedTable table) {
    return arn(table).region();
  }

  private static Arn arn(ArchivedTable table) {
    return Objects.requireNonNull(Arn.parse(table.arn()), table.arn());
  }

  /** Whether these archives are older than format 7, and may be those of several databases. */
  public boolean unnamed() {
    return id.startsWith(UNNAMED);
  }

  /** Whether another database has lost its record. This one rewrites its own. */
  public boolean lacksRecord() {
    return record == null && !isOwn && !unnamed() && !latest().isEmpty();
  }

  /** The latest restorable archive of each table name. */
  public Collection<Manifest> latest() {
    Map<String, Manifest> latest = new TreeMap<>();
    archives.stream()
        .filter(archive -> archive.timeline().isRestorable())
        .forEach(archive ->
            latest.merge(
                archive.table().name(),
                archive,
                BinaryOperator.maxBy(Comparator.comparingLong(Manifest::time))));
    return latest.values();
  }
}
