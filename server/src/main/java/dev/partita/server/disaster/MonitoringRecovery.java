package dev.partita.server.disaster;

import dev.partita.backup.BackupService;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.disaster.DatabaseRecord;
import dev.partita.backup.restore.BackupAdmin;
import dev.partita.backup.restore.RestoreJob;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.monitoring.definition.Definition;
import dev.partita.monitoring.definition.Definitions;
import dev.partita.monitoring.wire.ServiceException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Restores the alarms and auto scaling of a lost database. For one thread and one run. */
public final class MonitoringRecovery {
  private final BackupService service;
  private final Definitions definitions;
  private final boolean isDryRun;
  private final Map<String, String> present = new HashMap<>();
  private final Set<String> omitted = new HashSet<>();
  private final List<String> restored = new ArrayList<>();

  public MonitoringRecovery(BackupService service, Definitions definitions, boolean isDryRun) {
    this.service = service;
    this.definitions = definitions;
    this.isDryRun = isDryRun;
  }

  /** Creates what is missing. Call it after the tables are restored. */
  public InventoryReport run(String database) throws IOException {
    LostDatabase lost = LostDatabase.read(service, database);
    Map<String, String> archived = lost.inventory().monitoring();
    Set<String> tables = restoredTables(lost.record());
    List<String> leftOut = new ArrayList<>();
    try {
      definitions.forEach(
          each -> {
            if (archived.containsKey(each.name())) {
              present.put(each.name(), each.text());
            }
          },
          _ -> {});
      for (Map.Entry<String, String> entry : archived.entrySet()) {
        String obstacle = restore(Definition.parse(entry.getValue()), tables);
        if (obstacle != null) {
          omitted.add(entry.getKey());
          leftOut.add(entry.getKey() + ": " + obstacle);
        }
      }
    } catch (ServiceException failed) {
      throw new IOException(failed.getMessage(), failed);
    }
    return new InventoryReport(restored, leftOut, List.of());
  }

  /** Returns why the definition is left out; null if it is there now. */
  private @Nullable String restore(Definition definition, Set<String> tables) throws IOException {
    String existing = present.get(definition.name());
    if (existing != null) {
      return Definition.parse(existing).equals(definition)
          ? null
          : "a different one exists. Delete it to get the archived one";
    }
    String table = definition.table();
    if (table != null && omitted.contains(definition.target())) {
      return "it needs its target";
    }
    if (table != null && !tables.contains(table)) {
      return "table " + table + " was not restored";
    }
    try {
      if (!isDryRun) {
        definitions.create(definition);
      }
    } catch (ServiceException refused) {
      if (refused.isServerFault()) {
        throw refused;
      }
      return String.valueOf(refused.getMessage());
    }
    restored.add(definition.name());
    return null;
  }

  /** Auto scaling must not change another table that has taken the name. */
  private Set<String> restoredTables(DatabaseRecord lost) throws IOException {
    Map<String, String> uuids = new HashMap<>();
    lost.tables().forEach(table -> uuids.put(table.name(), table.uuid()));
    TableCatalog catalog = service.engine().catalog();
    Set<String> names = new HashSet<>();
    if (isDryRun) {
      uuids.keySet().stream().filter(name -> catalog.find(name) == null).forEach(names::add);
    }
    for (RestoreJob job : new BackupAdmin(service).restores()) {
      if (uuids.containsKey(job.tableName())
          && job.failure() == null
          && catalog.find(job.tableId()) != null) {
        Manifest source = service.archives().find(job.archiveId());
        if (source != null && source.table().uuid().equals(uuids.get(job.tableName()))) {
          names.add(job.tableName());
        }
      }
    }
    return names;
  }
}
