package dev.partita.cli;

import java.util.EnumSet;
import java.util.Locale;

/** The settings that can be given as option, environment variable or in a file. */
enum Setting {
  HOST("127.0.0.1"),
  PORT("8000"),
  DATA("partita-data"),
  IN_MEMORY("false"),
  INIT(""),
  DURABILITY("sync"),
  REGION("us-east-1"),
  REGIONS(""),
  LINKS(""),
  LINK_LISTEN(""),
  LINK_CERTIFICATES(""),
  REPLICATION_GROUPS("auto"),
  MEMORY(""),
  TIME_TO_LIVE_INTERVAL("3600"),
  AUTH(""),
  AUTH_KEY_FILE(""),
  TLS_CERT(""),
  TLS_KEY(""),
  AUDIT_LOG(""),
  AUDIT_LOG_SIZE("1G"),
  CORS(""),
  LIKE_AWS("false"),
  CAPACITY("observed"),
  PARTITION_LIMIT("1000"),
  ALARM_WEBHOOK(""),
  ALARM_COMMAND(""),
  LOG_REQUESTS("false"),
  TEST_CONTROLS("false"),
  OBJECT_STORE(""),
  ARCHIVE_BUCKET("partita-archive"),
  KINESIS_ENDPOINT(""),
  CHANGE_BACKLOG_MAX("1G"),
  DAX("false"),
  DAX_PORT("8111"),
  DAX_ADVERTISE(""),
  DAX_ITEM_TTL("300"),
  DAX_QUERY_TTL("300"),
  DAX_CERTIFICATE(""),
  DAX_KEY(""),
  CLUSTER(""),
  NODE(""),
  NODES(""),
  STALENESS_MAX("1000"),
  REPLACE_AFTER("600"),
  BALANCE_AFTER("120"),
  BALANCE_BANDWIDTH("32M"),
  BALANCE_MIN_SIZE("1G"),
  BALANCE_MIN_LOAD("200"),
  CERTIFICATES("");

  private final String defaultValue;

  Setting(String defaultValue) {
    this.defaultValue = defaultValue;
  }

  String defaultValue() {
    return defaultValue;
  }

  /** Whether the value may name a file or directory. */
  boolean isPath() {
    return EnumSet.of(
            DATA,
            LINK_CERTIFICATES,
            INIT,
            ALARM_COMMAND,
            AUTH_KEY_FILE,
            TLS_CERT,
            TLS_KEY,
            AUDIT_LOG,
            OBJECT_STORE,
            CERTIFICATES,
            DAX_CERTIFICATE,
            DAX_KEY)
        .contains(this);
  }

  /** The name in a file: {@code in-memory}. */
  String fileKey() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The name as an option: {@code --in-memory}. */
  String option() {
    return "--" + fileKey();
  }

  /** The name in the environment: {@code PARTITA_IN_MEMORY}. */
  String environmentVariable() {
    return "PARTITA_" + name();
  }
}
