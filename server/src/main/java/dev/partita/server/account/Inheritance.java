package dev.partita.server.account;

import dev.partita.backup.archive.Recovery;
import dev.partita.engine.feed.TableFeed;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.system.SystemTable;
import dev.partita.model.api.RequestContext;
import dev.partita.monitoring.definition.Definition;
import dev.partita.monitoring.definition.Definitions;
import dev.partita.monitoring.scaling.ScalingService;
import dev.partita.protocol.WireHandler;
import dev.partita.protocol.WireRequest;
import dev.partita.protocol.WireResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The table settings of a fork that cannot be copied, because their records name the source's ARNs
 * and archives. They are removed with everything else that belongs to the source, and set anew.
 */
public final class Inheritance {

  private final Map<String, Integer> recoveryDays = new LinkedHashMap<>();
  private final List<Definition> scaling = new ArrayList<>();

  private Inheritance() {}

  /**
   * Removes backups, jobs, Kinesis destinations, alarms and metrics from a copied database. Its
   * services must not have started yet.
   *
   * @param definitions only listed
   */
  public static Inheritance extract(
      TableCatalog catalog,
      Function<TableDescriptor, TableFeed> feeds,
      SystemTable records,
      Definitions definitions)
      throws AccountException, IOException {
    Inheritance inheritance = new Inheritance();
    for (TableDescriptor table : List.copyOf(catalog.tables().values())) {
      if (table.derived().load() != null) {
        throw new AccountException(
            AccountException.Kind.CONFLICT,
            "table " + table.name() + " is being restored or imported; fork when it is ACTIVE");
      }
      Recovery recovery = Recovery.of(table);
      if (recovery != null && table.servesItems()) {
        inheritance.recoveryDays.put(table.name(), recovery.days());
      }
      if (!table.derived().subscriptions().isEmpty()) {
        feeds.apply(table).edit(List::clear);
      }
    }
    List<String> damaged = new ArrayList<>();
    List<SystemTable.Name> names = records.names();
    if (names.stream().anyMatch(name -> name.kind().equals(ScalingService.TARGET))) {
      definitions.forEach(inheritance.scaling::add, damaged::add);
    }
    if (!damaged.isEmpty()) {
      throw new IOException("failed to read " + damaged);
    }
    // Scalable targets outlive their table, but cannot be registered without it.
    inheritance.scaling.removeIf(
        each -> each.table() == null || catalog.find(each.table()) == null);
    records.deleteAll(names);
    return inheritance;
  }

  /** Enables point-in-time recovery and auto scaling through the services of the fork. */
  public void apply(WireHandler api, Definitions definitions) throws IOException {
    for (Map.Entry<String, Integer> table : recoveryDays.entrySet()) {
      byte[] body =
          """
          {"TableName": "%s", "PointInTimeRecoverySpecification":
            {"PointInTimeRecoveryEnabled": true, "RecoveryPeriodInDays": %s}}\
          """
              .formatted(table.getKey(), table.getValue())
              .getBytes(StandardCharsets.UTF_8);
      CompletableFuture<WireResponse> pending = new CompletableFuture<>();
      api.handle(
          RequestContext.SERVICE,
          new WireRequest(
              "DynamoDB_20120810.UpdateContinuousBackups",
              "application/x-amz-json-1.0",
              null,
              body),
          source -> pending.complete(source.encode()));
      WireResponse response = pending.join();
      if (response.status() != 200) {
        throw new IOException(
            "failed to enable point-in-time recovery of table %s: %s"
                .formatted(table.getKey(), new String(response.body(), StandardCharsets.UTF_8)));
      }
    }
    scaling.forEach(definitions::create);
  }
}
