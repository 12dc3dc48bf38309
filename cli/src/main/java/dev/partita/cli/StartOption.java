package dev.partita.cli;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The options of {@code partita start}, and the names that DynamoDB Local gives them. */
enum StartOption {
  HOST(Setting.HOST, "ADDRESS", "Address to listen on. Default: 127.0.0.1; 0.0.0.0 for all."),
  PORT(Setting.PORT, "PORT", "Default: 8000; 0 lets the system choose.", "-port"),
  DATA(Setting.DATA, "DIR", "Where data is kept. Default: partita-data.", "-dbPath"),
  IN_MEMORY(Setting.IN_MEMORY, "", "Keep data only while the server runs.", "-inMemory"),
  INIT(Setting.INIT, "DIR", "Create and fill missing tables from the schemas and items in DIR."),
  DURABILITY(
      Setting.DURABILITY,
      "sync|async",
      "Acknowledge a write when it is on disk (sync, the default) or written to the operating"
          + " system (async)."),
  REGION(Setting.REGION, "NAME", "Default: us-east-1."),
  REGIONS(
      Setting.REGIONS,
      "NAME,NAME...",
      "Serve separate regions on one port, for global tables; see docs/operate/regions.md."),
  LINKS(Setting.LINKS, "REGION=HOST[:PORT],...", "The servers of other regions."),
  LINK_LISTEN(
      Setting.LINK_LISTEN,
      "HOST[:PORT]",
      "Where other regions connect. Default: port 8200 of --host."),
  LINK_CERTIFICATES(Setting.LINK_CERTIFICATES, "DIR", "The files of partita cert region."),
  REPLICATION_GROUPS(
      Setting.REPLICATION_GROUPS, "N", "Data groups of a new directory. Default: by processors."),
  MEMORY(
      Setting.MEMORY,
      "SIZE",
      "Total memory of the server, such as 512M or 1.5G. Default: a quarter of the machine's"
          + " memory."),
  TIME_TO_LIVE_INTERVAL(
      Setting.TIME_TO_LIVE_INTERVAL,
      "SECONDS",
      "Minimum time between two changes of a table's time to live. Default: 3600, as on AWS."),
  AUTH(Setting.AUTH, "MODE", "open, warn or required. Default: the stored mode, at first open."),
  AUTH_KEY_FILE(
      Setting.AUTH_KEY_FILE, "FILE", "Encrypts stored secrets. Default: DATA/access.key."),
  TLS_CERT(
      Setting.TLS_CERT, "FILE", "A PEM certificate chain: serve https://. Reloaded on change."),
  TLS_KEY(Setting.TLS_KEY, "FILE", "Its private key in PEM."),
  AUDIT_LOG(Setting.AUDIT_LOG, "FILE", "Log who did what; needs --auth warn or required."),
  AUDIT_LOG_SIZE(Setting.AUDIT_LOG_SIZE, "SIZE", "All files of the audit log. Default: 1G."),
  CORS(
      Setting.CORS,
      "ORIGIN[,ORIGIN...]",
      "Origins of web pages that may call the server, such as https://app.example; * for all."
          + " Pages of this machine always may.",
      "-cors"),
  LIKE_AWS(
      Setting.LIKE_AWS,
      "",
      "Imitate AWS where a single process behaves differently: delayed indexes and reads, slow"
          + " changes of tables, partial batches; see docs/use/testing.md."),
  CAPACITY(
      Setting.CAPACITY,
      "observed|enforced",
      "Throttle requests beyond a table's throughput, or only count them; see"
          + " docs/use/capacity.md."),
  PARTITION_LIMIT(
      Setting.PARTITION_LIMIT,
      "UNITS",
      "Write units a second of a partition; read units are three times as many. Default: 1000."),
  ALARM_WEBHOOK(Setting.ALARM_WEBHOOK, "URL", "POST the notifications of alarms to this URL."),
  ALARM_COMMAND(
      Setting.ALARM_COMMAND, "FILE", "Run this program with each alarm notification as input."),
  LOG_REQUESTS(Setting.LOG_REQUESTS, "", "Log every request on one line."),
  TEST_CONTROLS(
      Setting.TEST_CONTROLS, "", "Enable fault injection for tests; see docs/use/testing.md."),
  OBJECT_STORE(
      Setting.OBJECT_STORE,
      "DIR|s3|URL",
      "Store for backups, exports and imports: an existing folder, Amazon S3 or a compatible"
          + " store. Default: objects in the data directory."),
  ARCHIVE_BUCKET(Setting.ARCHIVE_BUCKET, "NAME", "Bucket of backups. Default: partita-archive."),
  KINESIS_ENDPOINT(
      Setting.KINESIS_ENDPOINT, "aws|URL", "Where Kinesis destinations deliver. Default: none."),
  CHANGE_BACKLOG_MAX(
      Setting.CHANGE_BACKLOG_MAX,
      "SIZE",
      "Changes that a partition retains for an unreachable store, Kinesis or region. Default: 1G."),
  DAX(Setting.DAX, "", "Also serve DAX clients from a cache; see docs/use/dax.md."),
  DAX_PORT(Setting.DAX_PORT, "PORT", "Default: 8111, or 9111 with a certificate."),
  DAX_ADVERTISE(
      Setting.DAX_ADVERTISE,
      "HOST[:PORT]",
      "The address that DAX clients are told to use, behind NAT or a port mapping."),
  DAX_ITEM_TTL(
      Setting.DAX_ITEM_TTL, "SECONDS", "How long items are cached; 0 for ever. Default: 300."),
  DAX_QUERY_TTL(
      Setting.DAX_QUERY_TTL,
      "SECONDS",
      "How long results of Query and Scan are cached; 0 for not at all. Default: 300."),
  DAX_CERTIFICATE(Setting.DAX_CERTIFICATE, "FILE", "A PEM certificate chain: serve daxs://."),
  DAX_KEY(Setting.DAX_KEY, "FILE", "Its private key in PEM."),
  CONFIG(null, "FILE", "A properties file; also PARTITA_CONFIG.", "--config"),
  HELP(null, "", "Show this.", "-h", "--help", "-help"),
  SHARED_DATABASE(
      "", "-sharedDb", "-sharedDb ignored: one database serves all credentials and regions"),
  DELAY_TRANSIENT_STATUSES("", "-delayTransientStatuses", ""),
  OPTIMIZE(
      "",
      "-optimizeDbBeforeStartup",
      "-optimizeDbBeforeStartup ignored: storage is compacted as it is used"),
  DISABLE_TELEMETRY("", "-disableTelemetry", "-disableTelemetry ignored: there is no telemetry");

  private final @Nullable Setting setting;
  private final String valueLabel;
  private final String description;
  private final String remark;

  @SuppressWarnings("ImmutableEnumChecker") // made by List.of
  private final List<String> names;

  /** An option that DynamoDB Local does not have. */
  StartOption(
      @Nullable Setting setting, String valueLabel, String description, String... otherNames) {
    this.setting = setting;
    this.valueLabel = valueLabel;
    this.description = description;
    this.remark = "";
    this.names =
        setting == null
            ? List.of(otherNames)
            : otherNames.length == 0
                ? List.of(setting.option())
                : List.of(setting.option(), otherNames[0]);
  }

  /** A flag of DynamoDB Local that has no effect here. */
  StartOption(String valueLabel, String name, String remark) {
    this.setting = null;
    this.valueLabel = valueLabel;
    this.description = "";
    this.remark = remark;
    this.names = List.of(name);
  }

  /** The setting that the option changes, if any. */
  Optional<Setting> setting() {
    return Optional.ofNullable(setting);
  }

  /** The name of the value in the help; empty for a flag. */
  String valueLabel() {
    return valueLabel;
  }

  boolean takesValue() {
    return !valueLabel.isEmpty();
  }

  /** The text in the help; empty if the option is not shown there. */
  String description() {
    return description;
  }

  /** A message printed when the option is used; may be empty. */
  String remark() {
    return remark;
  }

  List<String> names() {
    return names;
  }

  /** All names of all options. */
  static List<String> allNames() {
    return Arrays.stream(values()).flatMap(option -> option.names.stream()).toList();
  }

  /** The option with this name, which includes the dashes. */
  static Optional<StartOption> named(String name) {
    for (StartOption option : values()) {
      if (option.names.contains(name)) {
        return Optional.of(option);
      }
    }
    return Optional.empty();
  }
}
