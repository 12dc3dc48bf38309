package dev.partita.server;

import dev.partita.access.audit.AuditSettings;
import dev.partita.base.Formats;
import dev.partita.engine.balance.BalanceSettings;
import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.stream.UpkeepSettings;
import dev.partita.engine.testcontrol.AwsHabits;
import dev.partita.engine.ttl.ExpirySettings;
import dev.partita.http.tls.TlsFiles;
import dev.partita.monitoring.notification.NotificationSettings;
import dev.partita.server.access.AccessSettings;
import dev.partita.server.cluster.ClusterConfiguration;
import dev.partita.server.dax.DaxSettings;
import dev.partita.server.region.RegionSettings;
import dev.partita.storage.Durability;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The values of a {@link NodeConfiguration.Builder}, with the default of each setting. */
abstract sealed class ConfigurationDraft permits NodeConfiguration.Builder {
  private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();
  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

  /** The memory that one read may use: the largest response, and the items for it. */
  private static final long READ_BYTES_MAX = 32 << 20;

  String host = "127.0.0.1";
  int port = 8000;
  @Nullable Path dataDirectory = Path.of("partita-data");
  Durability durability = Durability.SYNC;
  String region = "us-east-1";
  String accountId = "000000000000";
  int replicationGroups = Math.clamp(PROCESSORS / 8, 1, NodeConfiguration.REPLICATION_GROUPS_MAX);
  Duration transitionDelay = Duration.ZERO;
  Duration timeToLiveInterval = Duration.ofHours(1);
  Duration expiryPollInterval = ExpirySettings.DEFAULT.pollInterval();
  Duration shardLifetime = UpkeepSettings.DEFAULT.shardLifetime();
  boolean testControls;
  @Nullable AwsHabits likeAws;
  Capacities.Settings capacity = Capacities.Settings.OBSERVED;
  boolean logRequests;
  NotificationSettings notifications = NotificationSettings.NONE;
  long memoryBytes = Math.max(NodeConfiguration.MEMORY_BYTES_MIN, 2 * HEAP_BYTES);
  int readThreads = Math.max(4, Math.min(2 * PROCESSORS, (int) (HEAP_BYTES / READ_BYTES_MAX)));
  int eventLoops = Math.max(1, PROCESSORS / 2);
  List<String> allowedOrigins = List.of();
  long openFilesMax = OpenFiles.ofProcess().max();
  Formats formats = Formats.CURRENT;
  @Nullable ClusterConfiguration cluster;
  BackupSettings backup = BackupSettings.DEFAULT;
  @Nullable DaxSettings dax;
  AccessSettings access = AccessSettings.DEFAULT;
  @Nullable TlsFiles tls;
  @Nullable AuditSettings audit;
  @Nullable RegionSettings regions;
  BalanceSettings balance = BalanceSettings.DEFAULT;

  final NodeConfiguration toConfiguration() {
    return new NodeConfiguration(
        host,
        port,
        dataDirectory,
        durability,
        region,
        accountId,
        replicationGroups,
        transitionDelay,
        timeToLiveInterval,
        expiryPollInterval,
        shardLifetime,
        testControls,
        likeAws,
        capacity,
        logRequests,
        memoryBytes,
        readThreads,
        eventLoops,
        allowedOrigins,
        openFilesMax,
        formats,
        cluster,
        backup,
        dax,
        notifications,
        access,
        tls,
        audit,
        regions,
        balance);
  }
}
