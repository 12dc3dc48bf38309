package dev.partita.server;

import dev.partita.access.identity.Setup;
import dev.partita.base.Clock;
import dev.partita.base.RandomSource;
import dev.partita.engine.group.ChangeListener;
import dev.partita.engine.metadata.AccessRecords;
import dev.partita.engine.metadata.MetadataUnavailableException;
import dev.partita.engine.salvage.Salvage;
import dev.partita.engine.salvage.SalvageReport;
import dev.partita.server.access.AccessFiles;
import dev.partita.server.admin.AdminJson;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.DataDirectoryException;
import dev.partita.storage.Durability;
import dev.partita.storage.SalvagedStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

  private DirectorySalvage() {}

  /**
   * The outcome of a salvage.
   *
   * @param report as JSON
   * @param missingGroups the replication groups of which no directory had a replica
   */
  public record Result(String report, List<Integer> missingGroups) {}

  /**
   * Copies the readable data of {@code damaged} to {@code target}. No server may use {@code
   * damaged}; {@code target} must be empty or not exist.
   *
   * @param progress receives a line from time to time
   * @return the report, as JSON
   * @throws dev.partita.storage.StorageException if one of the directories cannot be used; the
   *     message is one line for the operator
   */
  public static String run(Path damaged, Path target, Consumer<String> progress)
      throws IOException {
    return run(List.of(damaged), target, progress).report();
  }

  /** As above, from several nodes of one cluster: each group is taken from its best replica. */
  public static Result run(List<Path> damaged, Path target, Consumer<String> progress)
      throws IOException {
    Path name = target.toAbsolutePath().normalize();
    Path unfinished = name.resolveSibling(name.getFileName() + UNFINISHED);
    checkIsFree(name, "is there already, and not empty");
    checkIsFree(unfinished, "is left from an interrupted salvage: remove it first");
    Path copies = name.resolveSibling(name.getFileName() + COPIES);
    checkIsFree(copies, "is left from an interrupted salvage: remove it first");
    try (SalvageSources sources = new SalvageSources(copies)) {
      for (Path directory :
          damaged.stream().map(path -> path.toAbsolutePath().normalize()).distinct().toList()) {
        sources.add(directory);
      }
      Map<Integer, SalvageSources.Replica> replicas = sources.best();
      Map<Integer, SalvagedStore> stores = new TreeMap<>();
      replicas.forEach((group, replica) -> stores.put(group, replica.store()));
      Salvage salvage = new Salvage(stores, Clock.SYSTEM.wallMillis(), progress);
      Map<Integer, String> missing = missingGroups(salvage, replicas);
      SalvageReport restored = restore(salvage, unfinished);
      SalvagedStore metadata = stores.get(0);
      byte[] setup =
          metadata == null ? null : SalvageSources.read(metadata, AccessRecords.key(Setup.NAME));
      String access = AccessFiles.salvage(damaged, setup, unfinished);
      AccountFile.salvage(damaged, unfinished);
      String report = json(restored, replicas, missing, access);
      Files.writeString(unfinished.resolve(REPORT_FILE), report);
      DataDirectory.rename(unfinished, name);
      return new Result(report, List.copyOf(missing.keySet()));
    }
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

  private static String json(
      SalvageReport report,
      Map<Integer, SalvageSources.Replica> replicas,
      Map<Integer, String> missing,
      @Nullable String accessRemark) {
    List<String> remarks = new ArrayList<>(missing.values());
    if (accessRemark != null) {
      remarks.add(accessRemark);
    }
    List<Map<String, Object>> sources = new ArrayList<>();
    replicas.forEach((group, replica) -> {
      remarks.addAll(replica.remarks());
      sources.add(
          map(
              "Group",
              group,
              "Directory",
              replica.directory().toString(),
              "Entry",
              replica.position().batchNumber()));
    });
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
    json.put("Remarks", Stream.concat(report.remarks().stream(), remarks.stream()).toList());
    return new String(AdminJson.write(json), StandardCharsets.UTF_8);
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
