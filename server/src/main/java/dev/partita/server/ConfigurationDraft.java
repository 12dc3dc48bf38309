package dev.partita.server;

import dev.partita.access.audit.AuditSettings;
import dev.partita.base.Formats;
import dev.partita.base.arn.Arn;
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
import dev.partita.server.setting.Setting;
import dev.partita.server.setting.SettingMap;
import dev.partita.server.setting.Settings;
import dev.partita.storage.Durability;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** The values of a {@link NodeConfiguration.Builder}, with their defaults and setters. */
abstract sealed class ConfigurationDraft permits NodeConfiguration.Builder {
  private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();
  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

  /** The memory that one read may use: the largest response, and the items for it. */
  private static final long READ_BYTES_MAX = 32 << 20;

  @Nullable Path dataDirectory = Settings.DATA.defaultValue().orElseThrow();
  String accountId = Arn.DEFAULT_ACCOUNT;
  int replicationGroups = Math.clamp(PROCESSORS / 8, 1, NodeConfiguration.REPLICATION_GROUPS_MAX);
  Duration transitionDelay = Duration.ZERO;
  Duration expiryPollInterval = ExpirySettings.DEFAULT.pollInterval();
  Duration shardLifetime = UpkeepSettings.DEFAULT.shardLifetime();
  @Nullable AwsHabits likeAws;
  Capacities.Settings capacity = Capacities.Settings.OBSERVED;
  NotificationSettings notifications = NotificationSettings.NONE;
  long memoryBytes = Math.max(NodeConfiguration.MEMORY_BYTES_MIN, 2 * HEAP_BYTES);
  int readThreads = Math.max(4, Math.min(2 * PROCESSORS, (int) (HEAP_BYTES / READ_BYTES_MAX)));
  int eventLoops = Math.max(1, PROCESSORS / 2);
  long openFilesMax = OpenFiles.ofProcess().max();
  Formats formats = Formats.CURRENT;
  @Nullable ClusterConfiguration cluster;
  BackupSettings backup = BackupSettings.DEFAULT;
  @Nullable DaxSettings dax;
  AccessSettings access = AccessSettings.DEFAULT;
  @Nullable TlsFiles tls;
  @Nullable AuditSettings audit;
  @Nullable RegionSettings regions;
  SettingMap settings = SettingMap.DEFAULT;

  /**
   * Changes the value of a setting.
   *
   * @throws IllegalArgumentException if it is {@linkplain Setting#isCombined part of a component}
   */
  public <T> NodeConfiguration.Builder set(Setting<T> setting, T value) {
    settings = settings.with(setting, value);
    return self();
  }

  public NodeConfiguration.Builder host(String value) {
    return set(Settings.HOST, value);
  }

  public NodeConfiguration.Builder port(int value) {
    return set(Settings.PORT, value);
  }

  /** Null keeps the data only while the process runs. */
  public NodeConfiguration.Builder dataDirectory(@Nullable Path value) {
    dataDirectory = value;
    return self();
  }

  public NodeConfiguration.Builder durability(Durability value) {
    return set(Settings.DURABILITY, value);
  }

  public NodeConfiguration.Builder region(String value) {
    return set(Settings.REGION, value);
  }

  /** Prefer {@link Settings#ACCOUNT_ID}, which overrides this and cannot change unnoticed. */
  public NodeConfiguration.Builder accountId(String value) {
    accountId = value;
    return self();
  }

  public NodeConfiguration.Builder replicationGroups(int value) {
    replicationGroups = value;
    settings = settings.with(Settings.REPLICATION_GROUPS, OptionalInt.empty());
    return self();
  }

  public NodeConfiguration.Builder transitionDelay(Duration value) {
    transitionDelay = value;
    return self();
  }

  public NodeConfiguration.Builder timeToLiveInterval(Duration value) {
    return set(Settings.TIME_TO_LIVE_INTERVAL, value);
  }

  public NodeConfiguration.Builder expiryPollInterval(Duration value) {
    expiryPollInterval = value;
    return self();
  }

  public NodeConfiguration.Builder shardLifetime(Duration value) {
    shardLifetime = value;
    return self();
  }

  public NodeConfiguration.Builder testControls(boolean value) {
    return set(Settings.TEST_CONTROLS, value);
  }

  public NodeConfiguration.Builder likeAws(@Nullable AwsHabits value) {
    likeAws = value;
    return self();
  }

  public NodeConfiguration.Builder capacity(Capacities.Settings value) {
    capacity = value;
    return self();
  }

  public NodeConfiguration.Builder logRequests(boolean value) {
    return set(Settings.LOG_REQUESTS, value);
  }

  public NodeConfiguration.Builder notifications(NotificationSettings value) {
    notifications = value;
    return self();
  }

  public NodeConfiguration.Builder memoryBytes(long value) {
    memoryBytes = value;
    return self();
  }

  public NodeConfiguration.Builder readThreads(int value) {
    readThreads = value;
    return self();
  }

  public NodeConfiguration.Builder eventLoops(int value) {
    eventLoops = value;
    return self();
  }

  public NodeConfiguration.Builder allowedOrigins(List<String> value) {
    return set(Settings.CORS, List.copyOf(value));
  }

  public NodeConfiguration.Builder openFilesMax(long value) {
    openFilesMax = value;
    return self();
  }

  public NodeConfiguration.Builder formats(Formats value) {
    formats = value;
    return self();
  }

  public NodeConfiguration.Builder cluster(@Nullable ClusterConfiguration value) {
    cluster = value;
    return self();
  }

  public NodeConfiguration.Builder backup(BackupSettings value) {
    backup = value;
    return self();
  }

  public NodeConfiguration.Builder dax(@Nullable DaxSettings value) {
    dax = value;
    return self();
  }

  public NodeConfiguration.Builder regions(@Nullable RegionSettings value) {
    regions = value;
    return self();
  }

  public NodeConfiguration.Builder tls(@Nullable TlsFiles value) {
    tls = value;
    return self();
  }

  public NodeConfiguration.Builder audit(@Nullable AuditSettings value) {
    audit = value;
    return self();
  }

  public NodeConfiguration.Builder access(AccessSettings value) {
    access = value;
    return self();
  }

  public NodeConfiguration.Builder balance(BalanceSettings value) {
    settings = NodeConfiguration.withBalance(settings, value);
    return self();
  }

  private NodeConfiguration.Builder self() {
    return (NodeConfiguration.Builder) this;
  }

  final NodeConfiguration toConfiguration() {
    String account = settings.get(Settings.ACCOUNT_ID);
    return new NodeConfiguration(
        dataDirectory,
        account.equals(Arn.DEFAULT_ACCOUNT) ? accountId : account,
        settings.get(Settings.REPLICATION_GROUPS).orElse(replicationGroups),
        transitionDelay,
        expiryPollInterval,
        shardLifetime,
        likeAws,
        capacity,
        memoryBytes,
        readThreads,
        eventLoops,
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
        settings);
  }
}
