package dev.partita.cli;

import dev.partita.access.audit.AuditSettings;
import dev.partita.base.ClusterId;
import dev.partita.base.NodeId;
import dev.partita.cli.SettingValues.Source;
import dev.partita.cli.SettingValues.Value;
import dev.partita.dax.DaxConfiguration;
import dev.partita.engine.balance.BalanceSettings;
import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.testcontrol.AwsHabits;
import dev.partita.http.tls.TlsFiles;
import dev.partita.monitoring.notification.NotificationSettings;
import dev.partita.peer.certificate.CertificateFiles;
import dev.partita.server.BackupSettings;
import dev.partita.server.NodeConfiguration;
import dev.partita.server.access.AccessSettings;
import dev.partita.server.cluster.ClusterConfiguration;
import dev.partita.server.cluster.ClusterMember;
import dev.partita.server.dax.DaxSettings;
import dev.partita.storage.Durability;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Combines options, environment variables, a properties file and defaults, in this order of
 * precedence. Reports all errors together.
 */
final class ConfigurationReader {
  private static final Pattern SIZE = Pattern.compile("(0|[1-9][0-9]{0,5})(?:\\.([0-9]))?([MmGg])");

  /**
   * Variables that are not settings: those of the launchers, and those that Kubernetes sets for a
   * service named partita or partita-dax.
   */
  private static final Pattern OTHER_VARIABLES =
      Pattern.compile("PARTITA_(CONFIG|COMMAND|JAVA_HOME|JAVA_OPTIONS|(DAX_)?(SERVICE|PORT)_.*)");

  private final SettingValues settings;
  private final Duration transitionDelay;
  private final List<String> errors = new ArrayList<>();
  private @Nullable Path initDirectory;

  /**
   * Creates a reader.
   *
   * @param options the options of the command line
   * @param transitionDelay how long tables stay CREATING, UPDATING and DELETING
   */
  ConfigurationReader(
      Map<Setting, String> options,
      Map<String, String> environment,
      Optional<Path> file,
      Duration transitionDelay) {
    this.settings = new SettingValues(options, environment, file, errors);
    this.transitionDelay = transitionDelay;
  }

  /**
   * Reads the configuration.
   *
   * @throws ConfigurationException with all errors
   */
  NodeConfiguration read() throws ConfigurationException {
    Map<Setting, Value> values = settings.choose();
    String host = host(value(values, Setting.HOST));
    int port = port(value(values, Setting.PORT));
    Optional<Path> data = data(value(values, Setting.DATA), value(values, Setting.IN_MEMORY));
    initDirectory = file(value(values, Setting.INIT));
    Durability durability = durability(value(values, Setting.DURABILITY));
    String region = region(value(values, Setting.REGION));
    OptionalInt groups = replicationGroups(value(values, Setting.REPLICATION_GROUPS));
    OptionalLong memoryBytes = memoryBytes(value(values, Setting.MEMORY));
    Duration timeToLiveInterval = seconds(value(values, Setting.TIME_TO_LIVE_INTERVAL));
    List<String> origins = origins(value(values, Setting.CORS));
    @Nullable AwsHabits likeAws = likeAws(value(values, Setting.LIKE_AWS));
    Capacities.Settings capacity =
        capacity(value(values, Setting.CAPACITY), value(values, Setting.PARTITION_LIMIT));
    NotificationSettings notifications = notifications(values);
    boolean logRequests = bool(value(values, Setting.LOG_REQUESTS));
    boolean testControls = bool(value(values, Setting.TEST_CONTROLS));
    @Nullable ClusterConfiguration cluster = cluster(values);
    BackupSettings backup = backup(values);
    errors.addAll(backup.errors(data.orElse(null)));
    BalanceSettings balance = balance(values);
    @Nullable DaxSettings dax = dax(values);
    AccessSettings access = access(values);
    @Nullable TlsFiles tls = tls(values);
    @Nullable AuditSettings audit = audit(values);
    if (!errors.isEmpty()) {
      throw new ConfigurationException(errors);
    }
    NodeConfiguration.Builder builder =
        NodeConfiguration.builder()
            .host(host)
            .port(port)
            .dataDirectory(data.orElse(null))
            .durability(durability)
            .region(region)
            .allowedOrigins(origins)
            .testControls(testControls)
            .likeAws(likeAws)
            .capacity(capacity)
            .notifications(notifications)
            .logRequests(logRequests)
            .cluster(cluster)
            .backup(backup)
            .balance(balance)
            .dax(dax)
            .access(access)
            .tls(tls)
            .audit(audit)
            .transitionDelay(transitionDelay)
            .timeToLiveInterval(timeToLiveInterval);
    if (cluster != null) {
      // So that each node leads one.
      builder.replicationGroups(
          Math.min(cluster.members().size(), NodeConfiguration.REPLICATION_GROUPS_MAX));
    }
    groups.ifPresent(builder::replicationGroups);
    memoryBytes.ifPresent(builder::memoryBytes);
    RegionOptions.apply(values, builder);
    NodeConfiguration configuration = builder.build();
    if (configuration.replicationGroups() > NodeConfiguration.REPLICATION_GROUPS_MAX
        && !configuration.errors().isEmpty()) {
      throw new ConfigurationException(configuration.errors());
    }
    return configuration;
  }

  /** The setting {@code init}, after {@link #read}; null if it is not set. */
  @Nullable Path initDirectory() {
    return initDirectory;
  }

  /** The warnings of {@link #read}. */
  List<String> warnings() {
    return settings.warnings();
  }

  /** Whether an environment variable that begins with PARTITA_ is known. */
  static boolean isKnownVariable(String name) {
    for (Setting setting : Setting.values()) {
      if (setting.environmentVariable().equals(name)) {
        return true;
      }
    }
    return OTHER_VARIABLES.matcher(name).matches();
  }

  /** The environment variables of all settings. */
  static List<String> knownVariables() {
    return Arrays.stream(Setting.values()).map(Setting::environmentVariable).toList();
  }

  private static Value value(Map<Setting, Value> values, Setting setting) {
    Value value = values.get(setting);
    if (value == null) {
      throw new IllegalStateException("no value for " + setting);
    }
    return value;
  }

  private String host(Value value) {
    if (value.text().isEmpty() || value.text().chars().anyMatch(Character::isWhitespace)) {
      wrong(value, "is not an address or a host name");
    }
    return value.text();
  }

  private int port(Value value) {
    try {
      int port = Integer.parseInt(value.text());
      if (port >= 0 && port <= 65_535) {
        return port;
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    wrong(value, "is not a port (0 to 65535)");
    return 0;
  }

  /** Of data directory and in-memory, the one with the higher precedence counts. */
  private Optional<Path> data(Value data, Value inMemory) {
    boolean memory = bool(inMemory);
    boolean bothGiven = memory && data.source() != Source.DEFAULT;
    if (bothGiven && data.source() == inMemory.source()) {
      errors.add(data.name() + " and " + inMemory.name() + " exclude each other");
    }
    if (memory && data.source().compareTo(inMemory.source()) <= 0) {
      return Optional.empty();
    }
    try {
      if (!data.text().isEmpty()) {
        return Optional.of(Path.of(data.text()));
      }
    } catch (InvalidPathException e) {
      wrong(data, "is not a directory name in this locale; try LC_ALL=C.UTF-8");
      return Optional.empty();
    }
    wrong(data, "is not a directory name");
    return Optional.empty();
  }

  private boolean bool(Value value) {
    return switch (value.text().toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default -> {
        wrong(value, "is neither true nor false");
        yield false;
      }
    };
  }

  /** Returns null for none, so that starting the server loads none of these classes. */
  private @Nullable AwsHabits likeAws(Value value) {
    if (value.text().isEmpty() || value.text().equalsIgnoreCase("false")) {
      return null;
    }
    try {
      return AwsHabits.parse(value.text());
    } catch (IllegalArgumentException e) {
      errors.add(value.name() + ": " + e.getMessage());
      return null;
    }
  }

  /** Null if this node is alone. */
  private @Nullable ClusterConfiguration cluster(Map<Setting, Value> values) {
    Value cluster = value(values, Setting.CLUSTER);
    Value node = value(values, Setting.NODE);
    Value nodes = value(values, Setting.NODES);
    Value certificates = value(values, Setting.CERTIFICATES);
    int stalenessMillisMax = millis(value(values, Setting.STALENESS_MAX));
    Duration replaceAfter = seconds(value(values, Setting.REPLACE_AFTER));
    if (cluster.text().isEmpty() && node.text().isEmpty() && nodes.text().isEmpty()) {
      return null;
    }
    for (Value part : List.of(cluster, node, nodes)) {
      if (part.text().isEmpty()) {
        errors.add(part.name() + " is missing: a node of a cluster needs cluster, node and nodes");
        return null;
      }
    }
    try {
      List<ClusterMember> members =
          Arrays.stream(nodes.text().split(",", -1))
              .map(member -> ClusterMember.parse(member.strip()))
              .toList();
      return new ClusterConfiguration(
          new ClusterId(cluster.text()),
          new NodeId(node.text()),
          members,
          stalenessMillisMax,
          replaceAfter,
          certificates.text().isEmpty()
              ? null
              : certificates(Path.of(certificates.text()), node.text()));
    } catch (IllegalArgumentException e) {
      errors.add(nodes.name() + ": " + e.getMessage());
      return null;
    }
  }

  private BalanceSettings balance(Map<Setting, Value> values) {
    return new BalanceSettings(
        Duration.ofSeconds(positive(value(values, Setting.BALANCE_AFTER), "seconds")),
        Math.max(1, size(value(values, Setting.BALANCE_BANDWIDTH), 1 << 20).orElse(1)),
        positiveSize(value(values, Setting.BALANCE_MIN_SIZE)),
        positive(value(values, Setting.BALANCE_MIN_LOAD), "capacity units"));
  }

  private long positiveSize(Value value) {
    long bytes = size(value, 0).orElse(1);
    if (bytes == 0) {
      wrong(value, "is too small; the minimum is 0.1M");
    }
    return Math.max(1, bytes);
  }

  private long positive(Value value, String unit) {
    if (!value.text().matches("[1-9][0-9]{0,8}")) {
      wrong(value, "is not a positive number of " + unit);
      return 1;
    }
    return Long.parseLong(value.text());
  }

  /** Null without DAX. */
  private @Nullable DaxSettings dax(Map<Setting, Value> values) {
    Value dax = value(values, Setting.DAX);
    if (!bool(dax)) {
      for (Setting setting : Setting.values()) {
        Value value = value(values, setting);
        if (setting.name().startsWith("DAX_") && value.source().compareTo(dax.source()) > 0) {
          errors.add(value.name() + " needs --dax");
        }
      }
      return null;
    }
    Value port = value(values, Setting.DAX_PORT);
    String advertise = value(values, Setting.DAX_ADVERTISE).text();
    Path certificate = file(value(values, Setting.DAX_CERTIFICATE));
    boolean usesTlsPort = certificate != null && port.source() == Source.DEFAULT;
    DaxSettings settings =
        new DaxSettings(
            usesTlsPort ? DaxConfiguration.TLS_PORT_DEFAULT : port(port),
            advertise.isEmpty() ? null : advertise,
            seconds(value(values, Setting.DAX_ITEM_TTL)),
            seconds(value(values, Setting.DAX_QUERY_TTL)),
            certificate,
            file(value(values, Setting.DAX_KEY)));
    errors.addAll(settings.errors());
    return settings;
  }

  private @Nullable TlsFiles tls(Map<Setting, Value> values) {
    return TlsOptions.tls(
        file(value(values, Setting.TLS_CERT)), file(value(values, Setting.TLS_KEY)), errors);
  }

  private @Nullable AuditSettings audit(Map<Setting, Value> values) {
    Value size = value(values, Setting.AUDIT_LOG_SIZE);
    return TlsOptions.audit(
        file(value(values, Setting.AUDIT_LOG)),
        size(size, 1 << 20).orElse(AuditSettings.BYTES_DEFAULT),
        size.source() != Source.DEFAULT,
        errors);
  }

  private @Nullable Path file(Value value) {
    try {
      return value.text().isEmpty() ? null : Path.of(value.text());
    } catch (InvalidPathException e) {
      wrong(value, "is not a file name");
      return null;
    }
  }

  private BackupSettings backup(Map<Setting, Value> values) {
    return new BackupSettings(
        value(values, Setting.OBJECT_STORE).text(),
        value(values, Setting.ARCHIVE_BUCKET).text(),
        value(values, Setting.KINESIS_ENDPOINT).text(),
        size(value(values, Setting.CHANGE_BACKLOG_MAX), 0)
            .orElse(BackupSettings.DEFAULT.backlogBytesMax()));
  }

  /** The files that {@code partita cert} has made. */
  private static CertificateFiles certificates(Path directory, String node) {
    return new CertificateFiles(
        directory.resolve("authority.pem"),
        directory.resolve(node + ".pem"),
        directory.resolve(node + ".key"));
  }

  private NotificationSettings notifications(Map<Setting, Value> values) {
    NotificationSettings settings =
        new NotificationSettings(
            value(values, Setting.ALARM_WEBHOOK).text(),
            value(values, Setting.ALARM_COMMAND).text());
    errors.addAll(settings.errors());
    return settings;
  }

  private AccessSettings access(Map<Setting, Value> values) {
    Value mode = value(values, Setting.AUTH);
    return AccessOptions.read(
        mode.text(),
        file(value(values, Setting.AUTH_KEY_FILE)),
        () -> wrong(mode, "is not open, warn or required"));
  }

  private Durability durability(Value value) {
    return switch (value.text().toLowerCase(Locale.ROOT)) {
      case "sync" -> Durability.SYNC;
      case "async" -> Durability.ASYNC;
      default -> {
        wrong(value, "is neither sync nor async");
        yield Durability.SYNC;
      }
    };
  }

  private Capacities.Settings capacity(Value limits, Value partitionLimit) {
    String mode = limits.text().toLowerCase(Locale.ROOT);
    if (!mode.equals("observed") && !mode.equals("enforced")) {
      wrong(limits, "is neither observed nor enforced");
    }
    int writeUnits = Capacities.Settings.PARTITION_WRITE_UNITS;
    if (partitionLimit.text().matches("[1-9][0-9]{0,2}|1000")) {
      writeUnits = Integer.parseInt(partitionLimit.text());
    } else {
      wrong(partitionLimit, "is not a number of units (1 to 1000)");
    }
    return new Capacities.Settings(mode.equals("enforced"), writeUnits);
  }

  private String region(Value value) {
    if (!value.text().matches("[a-z0-9-]{1,64}")) {
      wrong(value, "is not a region (lower-case letters, digits and -)");
    }
    return value.text();
  }

  /** Empty if the server should choose. */
  private OptionalInt replicationGroups(Value value) {
    if (value.text().equalsIgnoreCase("auto")) {
      return OptionalInt.empty();
    }
    if (!value.text().matches("[1-9][0-9]{0,5}")) {
      wrong(value, "is not a number of replication groups (1 to 999999, or auto)");
      return OptionalInt.empty();
    }
    return OptionalInt.of(Integer.parseInt(value.text()));
  }

  private List<String> origins(Value value) {
    List<String> origins = new ArrayList<>();
    for (String origin : value.text().split(",", -1)) {
      if (!origin.isBlank()) {
        origins.add(origin.strip());
      }
    }
    if (!origins.stream().allMatch(NodeConfiguration::isOrigin)) {
      wrong(value, "is not a list of origins (scheme://host or scheme://host:port), nor *");
    }
    return origins;
  }

  /**
   * Empty if it follows from the heap size. The launcher, {@code lib/memory.sh}, accepts the same
   * sizes.
   */
  private OptionalLong memoryBytes(Value value) {
    if (value.source() == Source.DEFAULT) {
      return OptionalLong.empty();
    }
    return size(value, NodeConfiguration.MEMORY_BYTES_MIN);
  }

  private OptionalLong size(Value value, long bytesMin) {
    Matcher size = SIZE.matcher(value.text());
    if (!size.matches()) {
      wrong(value, "is not a size such as 512M or 1.5G");
      return OptionalLong.empty();
    }
    long tenths = 10 * Long.parseLong(size.group(1));
    tenths += size.group(2) == null ? 0 : Long.parseLong(size.group(2));
    long bytes = (tenths << (size.group(3).equalsIgnoreCase("G") ? 30 : 20)) / 10;
    if (bytes < bytesMin) {
      wrong(value, "is too small; the minimum is " + (bytesMin >> 20) + "M");
    }
    return OptionalLong.of(bytes);
  }

  private int millis(Value value) {
    if (!value.text().matches("[0-9]{1,7}")) {
      wrong(value, "is not a number of milliseconds");
      return 0;
    }
    return Integer.parseInt(value.text());
  }

  private Duration seconds(Value value) {
    if (!value.text().matches("[0-9]{1,9}")) {
      wrong(value, "is not a number of seconds");
      return Duration.ZERO;
    }
    return Duration.ofSeconds(Long.parseLong(value.text()));
  }

  private void wrong(Value value, String what) {
    errors.add(value.name() + ": '" + value.text() + "' " + what);
  }
}
