package dev.partita.server;

import dev.partita.access.authorization.JobContext;
import dev.partita.access.authorization.TableAccess;
import dev.partita.backup.BackupHost;
import dev.partita.backup.features.Features;
import dev.partita.backup.job.EngineAccess;
import dev.partita.backup.kinesis.KinesisDestinations;
import dev.partita.backup.restore.RestoreSources;
import dev.partita.engine.owner.TableOwners;
import dev.partita.model.api.Operation;
import dev.partita.server.region.RegionSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Connects the backup features and Kinesis destinations to the engine of a node. */
record BackupWiring(
    BackupHost host, KinesisDestinations kinesis, Monitoring monitoring, RestoreSources sources)
    implements AutoCloseable {
  static BackupWiring start(
      Region region,
      NodeShared shared,
      TableOwners owners,
      TableAccess tables,
      Monitoring monitoring) {
    NodeBasics basics = region.basics();
    EngineAccess access =
        new EngineAccess(
            region.catalog(),
            region.groups().groups(),
            region.controlPlane(),
            region.flows().router(),
            region.engine().descriptions(),
            region.records(),
            basics.capacities(),
            basics.identity(),
            basics.clock(),
            basics.serviceClock(),
            (caller, needed) -> tables.checkAll(new JobContext(caller), () -> List.of(needed)));
    NodeConfiguration configuration = basics.configuration();
    String endpoint = configuration.backup().kinesisEndpoint();
    KinesisDestinations kinesis =
        new KinesisDestinations(
            !endpoint.isEmpty(),
            BackupSettings.url(endpoint),
            ObjectStoreWiring.awsRegion(configuration),
            shared.deliveries());
    BackupHost host =
        new BackupHost(
            access,
            () -> ObjectStoreWiring.open(basics, shared.home()),
            ObjectStoreWiring.encryption(configuration),
            basics.scheduler(),
            new Features(
                kinesis, new ServerDescription(configuration, shared.access(), monitoring)),
            owners);
    AccountStorage account = basics.account();
    if (account != null) {
      host.useThreadsOf(account.pools());
    }
    host.share(shared.archiveReads(), shared.archiveHeap());
    ClusterLink link = region.link();
    if (link != null) {
      host.compareStores(Objects.requireNonNull(configuration.cluster()).node(), link.network());
    }
    host.start();
    shared.backups().put(basics.identity().region(), host);
    if (basics.identity().region().equals(shared.served().getFirst())) {
      shared.access().restoreWith(host);
    }
    RegionSettings regions = configuration.regions();
    List<String> linked = regions == null ? List.of() : regions.linked();
    return new BackupWiring(
        host,
        kinesis,
        monitoring,
        new RestoreSources(shared.backups(), linked, tables::checkSource));
  }

  /** Adds the backup operations, which replace those of the same name. */
  List<Operation<?>> operations(Stream<Operation<?>> others) {
    Map<String, Operation<?>> byName = new LinkedHashMap<>();
    Stream.concat(
            others,
            Stream.concat(
                Features.operations(host, sources).stream(), kinesis.operations(host).stream()))
        .forEach(operation -> byName.put(operation.name(), operation));
    return List.copyOf(byName.values());
  }

  @Override
  public void close() {
    host.close();
    kinesis.close();
  }
}
