package dev.partita.server;

import dev.partita.access.identity.Setup;
import dev.partita.backup.archive.ArchiveRecord;
import dev.partita.base.Clock;
import dev.partita.base.RandomSource;
import dev.partita.engine.group.ChangeListener;
import dev.partita.engine.metadata.AccessRecords;
import dev.partita.engine.metadata.MetadataUnavailableException;
import dev.partita.engine.salvage.Salvage;
import dev.partita.engine.salvage.SalvageReport;
import dev.partita.engine.system.SystemTable;
import dev.partita.server.access.AccessFiles;
import dev.partita.server.admin.AdminJson;
import dev.partita.server.region.RegionSettings;
import dev.partita.storage.ChecksummedFile;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.DataDirectoryException;
import dev.partita.storage.Directories;
import dev.partita.storage.Durability;
import dev.partita.storage.SalvagedStore;
import dev.partita.storage.StorageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Implements {@code partita admin salvage}: copies everything readable from a damaged data
 * directory to a new one. The damaged directory is not changed. The new one gets its final name
 * when it is complete.
 */
public final class DirectorySalvage {
  /** The name of the report in the new directory. */
  public static final String REPORT_FILE = "salvage.json";

  private static final String UNFINISHED = ".unfinished";
  private static final String COPIES = ".stores";
  private static final String REGIONS = "regions";
  private static final List<String> IDENTITIES = List.of("user/", "role/", "policy/", "token/");

  private DirectorySalvage() {}

  /**
   * The outcome of a salvage.
   *
   * @param report as JSON
   * @param leftOut what the new directory lacks
   */
  public record Result(String report, List<String> leftOut) {}

  /** The members of a region's report, which has {@code leftOut} too. */
  private record Region(Map<String, Object> report, List<String> leftOut) {}

  /**
   * Copies the readable data of {@code damaged}, with its other regions and its default object
   * store, to {@code target}. No server may use {@code damaged}; {@code target} must be empty or
   * not exist.
   *
   * @param damaged one directory, or those of several nodes of a cluster: each group is taken from
   *     its best replica
   * @param progress receives a line from time to time
   * @throws dev.partita.storage.StorageException if one of the directories cannot be used; the
   *     message is one line for the operator
   */
  public static Result run(List<Path> damaged, Path target, Consumer<String> progress)
      throws IOException {
    Path name = target.toAbsolutePath().normalize();
    Path unfinished = name.resolveSibling(name.getFileName() + UNFINISHED);
    checkIsFree(name, "is there already, and not empty");
    checkIsFree(unfinished, "is left from an interrupted salvage: remove it first");
    Path copies = name.resolveSibling(name.getFileName() + COPIES);
    checkIsFree(copies, "is left from an interrupted salvage: remove it first");
    List<Path> homes =
        damaged.stream().map(path -> path.toAbsolutePath().normalize()).distinct().toList();
    SalvagedObjects objects = new SalvagedObjects(unfinished, progress);
    try (SalvageSources sources = new SalvageSources(copies.resolve("home"))) {
      Region home = salvage(homes, sources, unfinished, objects, progress);
      Map<String, Object> others = new TreeMap<>();
      for (Map.Entry<String, List<Path>> other : otherRegions(homes).entrySet()) {
        String region = other.getKey();
        progress.accept("salvaging region " + region);
        Path directory = unfinished.resolve(REGIONS).resolve(region);
        try (SalvageSources ofRegion = new SalvageSources(copies.resolve(REGIONS))) {
          Region saved = salvage(other.getValue(), ofRegion, directory, objects, progress);
          others.put(region, saved.report);
          saved.leftOut.forEach(each -> home.leftOut.add("region " + region + ": " + each));
        } catch (IOException | StorageException failed) {
          Directories.deleteTree(directory);
          home.leftOut.add("region " + region + ": all of it: " + failed.getMessage());
        }
      }
      if (!others.isEmpty()) {
        home.report.put("Regions", others);
      }
      byte[] report = AdminJson.write(home.report);
      ChecksummedFile.replace(unfinished.resolve(REPORT_FILE), report);
      DataDirectory.rename(unfinished, name);
      return new Result(new String(report, StandardCharsets.UTF_8), home.leftOut);
    } finally {
      Files.deleteIfExists(copies);
    }
  }

  /** The directories of the other regions, by name. */
  private static Map<String, List<Path>> otherRegions(List<Path> homes) throws IOException {
    Map<String, List<Path>> regions = new TreeMap<>();
    for (Path home : homes) {
      Path parent = home.resolve(REGIONS);
      for (String name :
          Files.isDirectory(parent) ? Directories.names(parent) : List.<String>of()) {
        if (RegionSettings.isName(name)) {
          regions.computeIfAbsent(name, _ -> new ArrayList<>()).add(parent.resolve(name));
        }
      }
    }
    return regions;
  }

  private static Region salvage(
      List<Path> damaged,
      SalvageSources sources,
      Path target,
      SalvagedObjects objects,
      Consumer<String> progress)
      throws IOException {
    for (Path directory : damaged) {
      sources.add(directory);
    }
    Map<Integer, SalvageSources.Replica> replicas = sources.best();
    Map<Integer, SalvagedStore> stores = new TreeMap<>();
    replicas.forEach((group, replica) -> stores.put(group, replica.store()));
    Salvage salvage = new Salvage(stores, Clock.SYSTEM.wallMillis(), progress);
    Collection<SystemTable.Kept> archives = salvage.collect(ArchiveRecord.KIND);
    Map<Integer, String> missing = missingGroups(salvage, replicas);
    SalvageReport restored = restore(salvage, target);
    AccountFile.salvage(damaged, target);
    SalvageSources.Replica metadata = replicas.get(0);
    // Where files differ, those beside the most recent metadata match it best.
    List<Path> ordered =
        Stream.concat(Stream.ofNullable(metadata).map(each -> each.directory()), damaged.stream())
            .distinct()
            .toList();
    List<String> remarks = new ArrayList<>(restored.remarks());
    remarks.addAll(missing.values());
    byte[] setup =
        metadata == null
            ? null
            : SalvageSources.read(metadata.store(), AccessRecords.key(Setup.NAME));
    String access = AccessFiles.salvage(damaged, setup, target);
    if (access != null && objects.isHome(target)) {
      remarks.add(access);
    } else if (IDENTITIES.stream().anyMatch(salvage::hasAccessRecord)) {
      remarks.add("users, roles, keys and identity policies are not salvaged");
    }
    replicas.values().forEach(replica -> remarks.addAll(replica.remarks()));
    List<String> leftOut = new ArrayList<>(lostItems(restored, missing.keySet()));
    leftOut.addAll(remarks);
    if (objects.isHome(target)) {
      leftOut.addAll(objects.copyFrom(ordered));
    }
    leftOut.addAll(objects.check(archives, remarks::add));
    return new Region(json(restored, replicas, missing, remarks, leftOut), leftOut);
  }

  private static List<String> lostItems(SalvageReport report, Set<Integer> missingGroups) {
    List<String> lost = new ArrayList<>();
    if (!missingGroups.isEmpty()) {
      lost.add(
          ("replication groups %s are missing. Repeat with --data for every surviving"
                  + " node and a new --to")
              .formatted(missingGroups));
    }
    if (report.lostRangeCount() > 0) {
      lost.add(
          "the items in unreadable parts of data files: "
              + report.lostRangeCount()
              + " LostRanges");
    }
    if (report.damagedItemCount() > 0) {
      lost.add("damaged items: " + report.damagedItemCount());
    }
    if (report.lostWrites() > 0) {
      lost.add(
          "records in damaged parts of the log: at least %d; one write can have several"
              .formatted(report.lostWrites()));
    }
    return lost;
  }

  /** A remark for each group that has no replica, or only an empty one although it had data. */
  private static Map<Integer, String> missingGroups(
      Salvage salvage, Map<Integer, SalvageSources.Replica> replicas) {
    Map<Integer, String> missing = new TreeMap<>();
    for (int group : Stream.concat(Stream.of(0), salvage.groups().stream()).toList()) {
      SalvageSources.Replica replica = replicas.get(group);
      List<String> tables = salvage.tablesIn(group);
      if (replica == null || (replica.isEmpty() && (group == 0 || !tables.isEmpty()))) {
        missing.put(
            group,
            group == 0
                ? "group 0 is missing: table names, settings and the number of groups are unknown"
                : "group %d is missing; affected tables: %s".formatted(group, tables));
      }
    }
    return missing;
  }

  private static void checkIsFree(Path directory, String otherwise) throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> entries = Files.list(directory)) {
      if (entries.findAny().isPresent()) {
        throw new DataDirectoryException(directory + " " + otherwise, null);
      }
    }
  }

  private static SalvageReport restore(Salvage salvage, Path target) throws IOException {
    NodeConfiguration configuration =
        NodeConfiguration.builder()
            .dataDirectory(target)
            // An incomplete directory is useless, so everything is forced to disk only at the end.
            .durability(Durability.ASYNC)
            .replicationGroups(
                Math.clamp(salvage.groupCount(), 1, NodeConfiguration.REPLICATION_GROUPS_MAX))
            .build();
    NodeBasics basics = NodeBasics.of(configuration, Clock.SYSTEM, RandomSource.SYSTEM);
    try (DataDirectory directory = DataDirectory.open(target);
        DataGroups groups =
            new DataGroups(basics, directory, /* link= */ null, ChangeListener.NONE)) {
      return salvage.restore(groups.catalog(), groups.groups(), Clock.SYSTEM.wallMillis());
    } catch (MetadataUnavailableException unavailable) {
      throw new DataDirectoryException(
          target + " takes no writes: " + unavailable.getMessage(), unavailable);
    }
  }

  private static Map<String, Object> json(
      SalvageReport report,
      Map<Integer, SalvageSources.Replica> replicas,
      Map<Integer, String> missing,
      List<String> remarks,
      List<String> leftOut) {
    List<Map<String, Object>> sources = new ArrayList<>();
    replicas.forEach((group, replica) ->
        sources.add(
            map(
                "Group",
                group,
                "Directory",
                replica.directory().toString(),
                "Entry",
                replica.position().batchNumber())));
    Map<String, Object> json = new LinkedHashMap<>();
    json.put(
        "Tables",
        report.tables().stream()
            .map(table -> map("TableName", table.name(), "Items", table.items()))
            .toList());
    json.put("MissingGroups", List.copyOf(missing.keySet()));
    json.put("Sources", sources);
    json.put("LostRangeCount", report.lostRangeCount());
    json.put(
        "LostRanges",
        report.lostRanges().stream()
            .map(loss ->
                map("File", loss.file(), "What", loss.what(), "OlderItemsKept", loss.olderItems()))
            .toList());
    json.put("DamagedItemCount", report.damagedItemCount());
    json.put("DamagedItems", report.damagedItems());
    json.put("LostWrites", report.lostWrites());
    json.put("Remarks", remarks);
    json.put("LeftOut", leftOut);
    return json;
  }

  private static Map<String, Object> map(Object... namesAndValues) {
    Map<String, Object> map = new LinkedHashMap<>();
    List<Object> all = List.of(namesAndValues);
    for (int place = 0; place < all.size(); place += 2) {
      map.put(all.get(place).toString(), all.get(place + 1));
    }
    return map;
  }
}
