package dev.partita.backup.restore;

import dev.partita.backup.BackupService;
import dev.partita.backup.archive.ArchiveFiles;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.ProgressReader;
import dev.partita.backup.disaster.DisasterPlan;
import dev.partita.backup.encryption.LockedObjectException;
import dev.partita.backup.job.PermanentFailure;
import dev.partita.backup.store.ObjectStoreException;
import dev.partita.base.HybridLogicalClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/** What operators need beyond the API. Usable on any node; every method blocks. */
public final class BackupAdmin {
  private final BackupService service;

  public BackupAdmin(BackupService service) {
    this.service = service;
  }

  /**
   * The content of the object store.
   *
   * @param problems one message for each archive whose manifest is unreadable
   */
  public record Stored(List<Manifest> archives, List<String> problems) {}

  /** One restore of a disaster recovery; pass {@code arn} to RestoreTableFromBackup. */
  public record Step(Manifest archive, String arn, long millis) {}

  /** Reads all manifests from the store alone, also those of other databases. */
  public Stored stored() throws IOException {
    return stored(null);
  }

  /** The same, but for one database: archives of the others may need keys that are missing. */
  public Stored stored(@Nullable String database) throws IOException {
    service.stores().require();
    Set<String> others = new HashSet<>(database == null ? List.of() : service.databases().list());
    if (!others.remove(database)) {
      // Unnamed archives may belong to any database whose record is unreadable.
      others.clear();
    }
    List<Manifest> archives = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    Set<String> damagedProgress = new ConcurrentSkipListSet<>();
    ProgressReader progress = new ProgressReader(damagedProgress::add);
    List<String> ids = ArchiveFiles.ids(service.stores().archive());
    for (Stored each : service.reads().map(ids, id -> read(id, progress, others))) {
      archives.addAll(each.archives);
      problems.addAll(each.problems);
    }
    problems.addAll(damagedProgress);
    return new Stored(archives, problems);
  }

  /** One archive, its problem, or nothing if it is deleted or locked by one of {@code others}. */
  private Stored read(String id, ProgressReader progress, Set<String> others) throws IOException {
    String problem = null;
    try {
      Manifest manifest = service.archives().files(id).readManifest(progress);
      if (manifest != null && manifest.state() != Manifest.State.DELETED) {
        return new Stored(List.of(manifest), List.of());
      }
    } catch (PermanentFailure unreadable) {
      problem = String.valueOf(unreadable.getMessage());
    } catch (LockedObjectException locked) {
      problem = others.contains(locked.writer()) ? null : locked.keyProblemOrThrow();
    } catch (ObjectStoreException rejected) {
      problem = rejected.keyProblemOrThrow();
    }
    return new Stored(List.of(), problem == null ? List.of() : List.of(problem));
  }

  /**
   * Plans a disaster recovery: for each table name, the latest state in the archives of other
   * databases. Tables known to be deleted are left out. Tables with point-in-time recovery get a
   * common time, so that transactions across them stay whole, unless a group was ahead of the
   * clock.
   */
  public List<Step> plan(Stored stored) throws IOException {
    Map<String, Manifest> latest = new TreeMap<>();
    // Newest first, so that older archives cost no read of the system table.
    Comparator<Manifest> newestFirst = Comparator.comparingLong(Manifest::time).reversed();
    for (Manifest archive : stored.archives.stream().sorted(newestFirst).toList()) {
      if (!latest.containsKey(archive.table().name())
          && archive.timeline().isRestorable()
          && service.archives().own(archive.id()) == null) {
        latest.put(archive.table().name(), archive);
      }
    }
    List<Manifest> live =
        latest.values().stream()
            .filter(each -> isLive(each) && isDated(each, each.time()))
            .toList();
    long newest = live.stream().mapToLong(Manifest::millis).max().orElse(0);
    long common =
        live.stream()
            .filter(each -> each.millis() >= newest - DisasterPlan.COMMON_MILLIS)
            .mapToLong(Manifest::time)
            .min()
            .orElse(0);
    return latest.values().stream()
        .filter(archive -> archive.kind() != Manifest.Kind.SYSTEM)
        .map(archive -> {
          long shared = Math.clamp(common, archive.timeline().earliest(), archive.time());
          long time = live.contains(archive) && isDated(archive, shared) ? shared : archive.time();
          long now = service.engine().clock().wallMillis();
          return new Step(
              archive, ArchiveArn.ofDisasterRecovery(archive, time), archive.asOfMillis(time, now));
        })
        .toList();
  }

  private static boolean isDated(Manifest archive, long time) {
    return archive.timeline().dating().skewAt(HybridLogicalClock.wallMillis(time)) == null;
  }

  private static boolean isLive(Manifest archive) {
    return archive.kind() == Manifest.Kind.RECOVERY && archive.state() == Manifest.State.OPEN;
  }

  /** The restores of the last 90 days, oldest first, with their progress or failure. */
  public List<RestoreJob> restores() throws IOException {
    return service.records(new Restores(service)).list(_ -> true);
  }
}
