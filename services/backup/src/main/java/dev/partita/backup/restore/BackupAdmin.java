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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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
    ProgressReader progress = new ProgressReader(problems::add);
    for (String id : ArchiveFiles.ids(service.stores().archive())) {
      try {
        Manifest manifest = service.archives().files(id).readManifest(progress);
        if (manifest != null && manifest.state() != Manifest.State.DELETED) {
          archives.add(manifest);
        }
      } catch (PermanentFailure unreadable) {
        problems.add(String.valueOf(unreadable.getMessage()));
      } catch (LockedObjectException locked) {
        if (!others.contains(locked.writer())) {
          problems.add(locked.keyProblemOrThrow());
        }
      } catch (ObjectStoreException rejected) {
        problems.add(rejected.keyProblemOrThrow());
      }
    }
    return new Stored(archives, problems);
  }

  /**
   * Plans a disaster recovery: for each table name, the latest state in the archives of other
   * databases. Tables known to be deleted are left out. Tables with point-in-time recovery get a
   * common time, so that transactions across them stay whole, unless a group was ahead of the
   * clock.
   */
  public List<Step> plan(Stored stored) throws IOException {
    Map<String, Manifest> latest = new TreeMap<>();
    for (Manifest archive : stored.archives) {
      if (archive.timeline().isRestorable() && service.archives().own(archive.id()) == null) {
        latest.merge(
            archive.table().name(),
            archive,
            (left, right) -> left.time() >= right.time() ? left : right);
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
          return new Step(archive, ArchiveArn.of(archive, time), archive.asOfMillis(time, now));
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
