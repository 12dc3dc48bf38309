package dev.partita.server;

import dev.partita.access.audit.AuditSettings;
import dev.partita.base.Formats;
import dev.partita.engine.balance.BalanceSettings;
import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.testcontrol.AwsHabits;
import dev.partita.http.tls.TlsFiles;
import dev.partita.monitoring.notification.NotificationSettings;
import dev.partita.server.access.AccessSettings;
import dev.partita.server.cluster.ClusterConfiguration;
import dev.partita.server.dax.DaxSettings;
import dev.partita.server.region.RegionSettings;
import dev.partita.server.setting.ClusterSettings;
import dev.partita.server.setting.Parser;
import dev.partita.server.setting.Setting;
import dev.partita.server.setting.SettingMap;
import dev.partita.server.setting.Settings;
import dev.partita.storage.Durability;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node. Created with {@link #builder()}; every setting has a default.
 *
 * <p>Do not add components: each costs another constructor. Define a new setting in {@link
 * Settings} and read it with {@link #get}.
 *
 * @param dataDirectory the data directory; null keeps the data only while the process runs; default
 *     ./partita-data
 * @param accountId twelve digits, part of ARNs; default 000000000000
 * @param replicationGroups the number of data groups in a new data directory, as many as the memory
 *     allows; an existing directory keeps its groups; default one for every 8 processors
 * @param transitionDelay how long tables stay CREATING, UPDATING and DELETING; default none
 * @param expiryPollInterval how often to look for expired items; default a second
 * @param shardLifetime the age at which a stream's shard is closed and a child shard continues;
 *     default 4 hours, as on AWS
 * @param likeAws which tables imitate AWS's behaviour where a single process behaves differently;
 *     null for none; default none
 * @param capacity whether throughput limits are enforced, and what a partition gives; default AWS's
 *     limits, only observed
 * @param memoryBytes the total memory of the process, at least 256 MiB; the heap is set before the
 *     program starts and is part of it; default twice the heap
 * @param readThreads threads for reads that may touch the disk; default twice the processors, but
 *     at most one for each 32 MiB of heap, and at least 4
 * @param eventLoops network threads; default half the processors, at least 1
 * @param openFilesMax how many files this process may open, including connections; default the
 *     system's limit
 * @param formats the formats that this program reads; default those of this version. Tests of
 *     upgrades choose others
 * @param cluster the node's part in a cluster; null for a node that is alone; default null
 * @param backup the object store and the Kinesis endpoint; default a folder in the data directory
 * @param dax the DAX endpoint; null for none; default null
 * @param notifications where the actions of alarms go; default nowhere
 * @param access access control; default the stored mode, which is open in a new directory
 * @param tls the certificate for clients; null for plain HTTP; default null
 * @param audit the audit log; null for none; default null
 * @param regions the other regions, in this process or linked; null for none; default null
 * @param settings the values that {@link #get} returns
 */
public record NodeConfiguration(
    @Nullable Path dataDirectory,
    String accountId,
    int replicationGroups,
    Duration transitionDelay,
    Duration expiryPollInterval,
    Duration shardLifetime,
    @Nullable AwsHabits likeAws,
    Capacities.Settings capacity,
    long memoryBytes,
    int readThreads,
    int eventLoops,
    long openFilesMax,
    Formats formats,
    @Nullable ClusterConfiguration cluster,
    BackupSettings backup,
    @Nullable DaxSettings dax,
    NotificationSettings notifications,
    AccessSettings access,
    @Nullable TlsFiles tls,
    @Nullable AuditSettings audit,
    @Nullable RegionSettings regions,
    SettingMap settings) {
  /** The minimum memory of a node. */
  public static final long MEMORY_BYTES_MIN = Settings.MEMORY_BYTES_MIN;

  /** The most data groups that a default chooses, and that every node can carry. */
  public static final int REPLICATION_GROUPS_MAX = 8;

  /** A configuration with the default backup settings, without DAX and alarm notifications. */
  public NodeConfiguration(
      String host,
      int port,
      @Nullable Path dataDirectory,
      Durability durability,
      String region,
      String accountId,
      int replicationGroups,
      Duration transitionDelay,
      Duration timeToLiveInterval,
      Duration expiryPollInterval,
      Duration shardLifetime,
      boolean testControls,
      @Nullable AwsHabits likeAws,
      Capacities.Settings capacity,
      boolean logRequests,
      long memoryBytes,
      int readThreads,
      int eventLoops,
      List<String> allowedOrigins,
      long openFilesMax,
      Formats formats,
      @Nullable ClusterConfiguration cluster) {
    this(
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
        BackupSettings.DEFAULT,
        null,
        NotificationSettings.NONE);
  }

  /** A configuration with default access control, without TLS, an audit log and regions. */
  public NodeConfiguration(
      String host,
      int port,
      @Nullable Path dataDirectory,
      Durability durability,
      String region,
      String accountId,
      int replicationGroups,
      Duration transitionDelay,
      Duration timeToLiveInterval,
      Duration expiryPollInterval,
      Duration shardLifetime,
      boolean testControls,
      @Nullable AwsHabits likeAws,
      Capacities.Settings capacity,
      boolean logRequests,
      long memoryBytes,
      int readThreads,
      int eventLoops,
      List<String> allowedOrigins,
      long openFilesMax,
      Formats formats,
      @Nullable ClusterConfiguration cluster,
      BackupSettings backup,
      @Nullable DaxSettings dax,
      NotificationSettings notifications) {
    this(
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
        AccessSettings.DEFAULT,
        null,
        null,
        null);
  }

  /** A configuration with the default settings of the balancer. */
  public NodeConfiguration(
      String host,
      int port,
      @Nullable Path dataDirectory,
      Durability durability,
      String region,
      String accountId,
      int replicationGroups,
      Duration transitionDelay,
      Duration timeToLiveInterval,
      Duration expiryPollInterval,
      Duration shardLifetime,
      boolean testControls,
      @Nullable AwsHabits likeAws,
      Capacities.Settings capacity,
      boolean logRequests,
      long memoryBytes,
      int readThreads,
      int eventLoops,
      List<String> allowedOrigins,
      long openFilesMax,
      Formats formats,
      @Nullable ClusterConfiguration cluster,
      BackupSettings backup,
      @Nullable DaxSettings dax,
      NotificationSettings notifications,
      AccessSettings access,
      @Nullable TlsFiles tls,
      @Nullable AuditSettings audit,
      @Nullable RegionSettings regions) {
    this(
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
        BalanceSettings.DEFAULT);
  }

  /** A configuration with the defaults of all settings that have no parameter. */
  public NodeConfiguration(
      String host,
      int port,
      @Nullable Path dataDirectory,
      Durability durability,
      String region,
      String accountId,
      int replicationGroups,
      Duration transitionDelay,
      Duration timeToLiveInterval,
      Duration expiryPollInterval,
      Duration shardLifetime,
      boolean testControls,
      @Nullable AwsHabits likeAws,
      Capacities.Settings capacity,
      boolean logRequests,
      long memoryBytes,
      int readThreads,
      int eventLoops,
      List<String> allowedOrigins,
      long openFilesMax,
      Formats formats,
      @Nullable ClusterConfiguration cluster,
      BackupSettings backup,
      @Nullable DaxSettings dax,
      NotificationSettings notifications,
      AccessSettings access,
      @Nullable TlsFiles tls,
      @Nullable AuditSettings audit,
      @Nullable RegionSettings regions,
      BalanceSettings balance) {
    this(
        dataDirectory,
        accountId,
        replicationGroups,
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
        withBalance(SettingMap.DEFAULT, balance)
            .with(Settings.HOST, host)
            .with(Settings.PORT, port)
            .with(Settings.DURABILITY, durability)
            .with(Settings.REGION, region)
            .with(Settings.TIME_TO_LIVE_INTERVAL, timeToLiveInterval)
            .with(Settings.TEST_CONTROLS, testControls)
            .with(Settings.LOG_REQUESTS, logRequests)
            .with(Settings.CORS, allowedOrigins));
  }

  /**
   * The value of a setting.
   *
   * @throws IllegalArgumentException if it is {@linkplain Setting#isCombined part of a component}
   */
  public <T> T get(Setting<T> setting) {
    return settings.get(setting);
  }

  /** The only address to listen on. */
  public String host() {
    return get(Settings.HOST);
  }

  /** 0 to 65535; 0 lets the system choose. */
  public int port() {
    return get(Settings.PORT);
  }

  /** SYNC forces every write to disk before it is acknowledged, if there is a data directory. */
  public Durability durability() {
    return get(Settings.DURABILITY);
  }

  /** The region name of this server. */
  public String region() {
    return get(Settings.REGION);
  }

  /** The minimum time between two changes to a table's time to live. */
  public Duration timeToLiveInterval() {
    return get(Settings.TIME_TO_LIVE_INTERVAL);
  }

  /** Whether tests may make the server behave badly. */
  public boolean testControls() {
    return get(Settings.TEST_CONTROLS);
  }

  /** Whether to log every request. */
  public boolean logRequests() {
    return get(Settings.LOG_REQUESTS);
  }

  /** Origins whose web pages may call the server besides those of this machine; * for all. */
  public List<String> allowedOrigins() {
    return get(Settings.CORS);
  }

  /** When the balancer acts, and the bandwidth of partition moves. */
  public BalanceSettings balance() {
    return new BalanceSettings(
        get(ClusterSettings.BALANCE_AFTER),
        get(ClusterSettings.BALANCE_BANDWIDTH),
        get(ClusterSettings.BALANCE_MIN_SIZE),
        get(ClusterSettings.BALANCE_MIN_LOAD));
  }

  static SettingMap withBalance(SettingMap settings, BalanceSettings balance) {
    return settings
        .with(ClusterSettings.BALANCE_AFTER, balance.after())
        .with(ClusterSettings.BALANCE_BANDWIDTH, balance.bytesPerSecond())
        .with(ClusterSettings.BALANCE_MIN_SIZE, balance.bytesMin())
        .with(ClusterSettings.BALANCE_MIN_LOAD, balance.loadMin());
  }

  /** Whether {@code text} is an origin as browsers write it, or *. */
  public static boolean isOrigin(String text) {
    return Parser.isOrigin(text);
  }

  /** The maximum number of connections: 20,000, or fewer if {@code openFilesMax} requires it. */
  public int connectionsMax() {
    return new OpenFiles(openFilesMax).connections();
  }

  /** Whether {@code openFilesMax} is so low that it reduces the number of connections. */
  public boolean lacksOpenFiles() {
    return connectionsMax() < OpenFiles.CONNECTIONS_MAX;
  }

  /** The maximum number of open data files. */
  int dataFilesMax() {
    return new OpenFiles(openFilesMax).dataFiles();
  }

  /** A builder with all defaults. */
  public static Builder builder() {
    return new Builder();
  }

  /** All errors in the settings, one per line; may be empty. */
  public List<String> errors() {
    return ConfigurationErrors.of(this);
  }

  /** {@code http} or {@code https}. */
  public String scheme() {
    return tls == null ? "http" : "https";
  }

  /** The division of the memory. */
  NodeMemory memory() {
    return new NodeMemory(memoryBytes, Runtime.getRuntime().maxMemory(), cluster != null);
  }

  /** Collects the settings that differ from the defaults. */
  public static final class Builder extends ConfigurationDraft {
    private Builder() {}

    /** Returns the settings without checking them: see {@link NodeConfiguration#errors()}. */
    public NodeConfiguration build() {
      return toConfiguration();
    }
  }
}
