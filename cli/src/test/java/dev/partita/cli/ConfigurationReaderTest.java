package dev.partita.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.engine.balance.BalanceSettings;
import dev.partita.server.BackupSettings;
import dev.partita.server.NodeConfiguration;
import dev.partita.server.setting.Setting;
import dev.partita.server.setting.Settings;
import dev.partita.storage.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationReaderTest {
  @TempDir Path directory;
  private Path file = Path.of("");

  @BeforeEach
  void nameFile() {
    file = directory.resolve("partita.properties");
  }

  private NodeConfiguration read(
      Map<Setting<?>, String> options, Map<String, String> environment, String... lines)
      throws Exception {
    return new ConfigurationReader(options, environment, written(lines), Duration.ZERO).read();
  }

  private Optional<Path> written(String... lines) throws IOException {
    if (lines.length == 0) {
      return Optional.empty();
    }
    Files.write(file, List.of(lines));
    return Optional.of(file);
  }

  @Test
  void accessControlIsNotTurnedOffByAccident() {
    assertEquals(
        List.of(
            "PARTITA_AUTH is empty and would override auth in "
                + file
                + "; unset it, or give it a value"),
        assertThrows(
                ConfigurationException.class,
                () -> read(Map.of(), Map.of("PARTITA_AUTH", ""), "auth: required"))
            .errors());
    assertEquals(
        List.of(
            file
                + ": auth is set more than once, with different values; remove all but the"
                + " right one"),
        assertThrows(
                ConfigurationException.class,
                () -> read(Map.of(), Map.of(), "auth: required", "auth: open"))
            .errors());
  }

  @Test
  void noOtherSettingIsOverriddenByAccident() throws Exception {
    ConfigurationReader reader =
        new ConfigurationReader(
            Map.of(),
            Map.of("PARTITA_INIT", ""),
            written("port: 1", "port: 2", "init: tables", "auth: open", "auth: open"),
            Duration.ZERO);
    assertEquals(
        List.of(
            file
                + ": port is set more than once, with different values; remove all but the"
                + " right one",
            "PARTITA_INIT is empty and would override init in "
                + file
                + "; unset it, or give it a value"),
        assertThrows(ConfigurationException.class, reader::read).errors());
  }

  @Test
  void aBadClusterNameIsBlamedOnItsSetting() {
    List<String> errors =
        assertThrows(
                ConfigurationException.class,
                () ->
                    read(
                        Map.of(),
                        Map.of(),
                        "cluster: my shop",
                        "node: a",
                        "nodes: a=localhost:8100"))
            .errors();
    assertTrue(errors.getFirst().startsWith(file + ": cluster: "), errors::toString);
  }

  @Test
  void defaults() throws Exception {
    NodeConfiguration configuration = read(Map.of(), Map.of());
    assertEquals("127.0.0.1", configuration.host());
    assertEquals(8000, configuration.port());
    assertEquals(Path.of("partita-data"), configuration.dataDirectory());
    assertEquals(Durability.SYNC, configuration.durability());
    assertEquals("us-east-1", configuration.region());
    assertEquals(List.of(), configuration.errors());
    assertEquals(NodeConfiguration.builder().build(), configuration, "an embedded node's defaults");
  }

  @ParameterizedTest
  @CsvSource({"3,1", "9,1"})
  void aClusterIsBootstrappedWithOneGroup(int nodes, int groups) throws Exception {
    String members =
        IntStream.range(0, nodes)
            .mapToObj(node -> "n" + node + "=127.0.0.1:" + (9000 + 2 * node))
            .collect(Collectors.joining(","));
    assertEquals(
        groups,
        read(Map.of(), Map.of(), "cluster=shop", "node=n0", "nodes=" + members)
            .replicationGroups());
  }

  @Test
  void limitsHowLongIdentitiesAreTrusted() throws Exception {
    assertEquals(
        Duration.ofDays(1),
        read(Map.of(), Map.of(), "auth-staleness-max=86400").access().stalenessMax());
    for (String seconds : List.of("4", "86401")) {
      Exception invalid =
          assertThrows(
              Exception.class, () -> read(Map.of(), Map.of(), "auth-staleness-max=" + seconds));
      assertTrue(
          invalid.toString().contains("from 5 to 86400 seconds, not " + seconds),
          invalid::toString);
    }
  }

  @Test
  void readsBalanceSettings() throws Exception {
    assertEquals(BalanceSettings.DEFAULT, read(Map.of(), Map.of()).balance());
    assertEquals(
        new BalanceSettings(Duration.ofSeconds(3), 5 << 20, 1 << 20, 20),
        read(
                Map.of(),
                Map.of("PARTITA_BALANCE_AFTER", "3"),
                "balance-bandwidth=5M",
                "balance-min-size=1M",
                "balance-min-load=20")
            .balance());
    for (String name : List.of("AFTER", "BANDWIDTH", "MIN_SIZE", "MIN_LOAD")) {
      for (String wrong : List.of("0", "0M", "-1", "soon")) {
        Map<String, String> environment = Map.of("PARTITA_BALANCE_" + name, wrong);
        assertThrows(ConfigurationException.class, () -> read(Map.of(), environment));
      }
    }
  }

  @Test
  void readsBackupSettings() throws Exception {
    assertEquals(BackupSettings.DEFAULT, read(Map.of(), Map.of()).backup());
    assertEquals(
        new BackupSettings("http://127.0.0.1:1", "mine", "aws", 2 << 20),
        read(
                Map.of(),
                Map.of(),
                "object-store: http://127.0.0.1:1",
                "archive-bucket: mine",
                "kinesis-endpoint: aws",
                "change-backlog-max: 2M")
            .backup());
  }

  @ParameterizedTest
  @CsvSource({
    "object-store,s3://bucket",
    "object-store,http://host/bucket",
    "object-store,http://user:secret@host",
    "object-store,.",
    "archive-bucket,../x",
    "kinesis-endpoint,host:4567",
    "change-backlog-max,0M",
    "change-backlog-max,much"
  })
  void rejectsInvalidBackupSettings(String key, String value) {
    ConfigurationException failure =
        assertThrows(
            ConfigurationException.class, () -> read(Map.of(), Map.of(), key + ": " + value));
    assertTrue(failure.errors().getFirst().contains(key));
  }

  @ParameterizedTest
  @CsvSource({"alarm-webhook,mailto:nobody", "alarm-command,no-such-file"})
  void rejectsInvalidAlarmDestinations(String key, String value) {
    ConfigurationException failure =
        assertThrows(
            ConfigurationException.class, () -> read(Map.of(), Map.of(), key + ": " + value));
    assertTrue(failure.errors().getFirst().startsWith(key + " must be"));
  }

  @Test
  void optionsWinOverEnvironmentOverFile() throws Exception {
    String[] lines = {"port = 1", "region = file-1", "host = h1", "durability = async"};
    Map<String, String> environment = Map.of("PARTITA_PORT", "2", "PARTITA_REGION", "env-1");
    NodeConfiguration configuration = read(Map.of(Settings.PORT, "3"), environment, lines);
    assertEquals(3, configuration.port());
    assertEquals("env-1", configuration.region());
    assertEquals("h1", configuration.host());
    assertEquals(Durability.ASYNC, configuration.durability());
  }

  @Test
  void whatKubernetesSaysOfAServiceOfThisNameIsNoPort() throws Exception {
    assertEquals(8000, read(Map.of(), Map.of("PARTITA_PORT", "tcp://10.0.0.1:9000")).port());
  }

  @Test
  void everyErrorIsFoundAtOnceAndNamesWhereItStands() {
    Map<Setting<?>, String> options = Map.of(Settings.PORT, "70000", Settings.HOST, "a b");
    Map<String, String> environment =
        Map.of("PARTITA_REGION", "Mars!", "PARTITA_IN_MEMORY", "perhaps");
    ConfigurationException thrown =
        assertThrows(
            ConfigurationException.class,
            () -> read(options, environment, "durability = often", "colour = blue"));
    List<String> keys = Settings.all().stream().map(Setting::fileKey).toList();
    assertEquals(
        List.of(
            file + ": unknown key colour; known are " + String.join(", ", keys),
            "--host: 'a b' is not an address or a host name",
            "--port: '70000' is not a port (0 to 65535)",
            "PARTITA_IN_MEMORY: 'perhaps' is neither true nor false",
            file + ": durability: 'often' is neither sync nor async",
            "PARTITA_REGION: 'Mars!' is not a region (lower-case letters, digits and -)"),
        thrown.errors());
  }

  @Test
  void aNumberOfReplicationGroupsIsTakenAndAutoLeavesItToTheServer() throws Exception {
    Map<Setting<?>, String> four = Map.of(Settings.REPLICATION_GROUPS, "4");
    assertEquals(OptionalInt.of(4), read(four, Map.of()).get(Settings.REPLICATION_GROUPS));
    assertEquals(4, read(four, Map.of()).replicationGroups());
    assertEquals(9, read(Map.of(Settings.REPLICATION_GROUPS, "9"), Map.of()).replicationGroups());
    ConfigurationException tooMany =
        assertThrows(
            ConfigurationException.class,
            () -> read(Map.of(Settings.REPLICATION_GROUPS, "5000"), Map.of()));
    assertTrue(
        tooMany
            .errors()
            .getFirst()
            .startsWith("replicationGroups is 5000, which puts 5000 replicas"),
        tooMany.errors()::toString);
    assertEquals(
        read(Map.of(), Map.of()).replicationGroups(),
        read(Map.of(Settings.REPLICATION_GROUPS, "auto"), Map.of()).replicationGroups());
    ConfigurationException thrown =
        assertThrows(
            ConfigurationException.class,
            () -> read(Map.of(), Map.of("PARTITA_REPLICATION_GROUPS", "0")));
    assertEquals(
        List.of(
            "PARTITA_REPLICATION_GROUPS: '0' is not a number of replication groups (1 to 999999, or"
                + " auto)"),
        thrown.errors());
  }

  @ParameterizedTest
  @CsvSource({"256M,268435456", "512m,536870912", "1.5G,1610612736", "2g,2147483648"})
  void memoryIsASize(String size, long bytes) throws Exception {
    assertEquals(bytes, read(Map.of(Settings.MEMORY, size), Map.of()).memoryBytes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "much", "08G", "-1G", "1T", "1.55G", "99999999G", "100"})
  void whatIsNoSizeIsRefused(String size) {
    ConfigurationException thrown =
        assertThrows(
            ConfigurationException.class, () -> read(Map.of(Settings.MEMORY, size), Map.of()));
    assertEquals(
        List.of("--memory: '" + size + "' is not a size such as 512M or 1.5G"), thrown.errors());
  }

  @Test
  void tooLittleMemoryIsRefusedWithTheLeast() {
    ConfigurationException thrown =
        assertThrows(
            ConfigurationException.class, () -> read(Map.of(), Map.of("PARTITA_MEMORY", "255M")));
    assertEquals(
        List.of("PARTITA_MEMORY: '255M' is too small; the minimum is 256M"), thrown.errors());
  }

  @Test
  void timeToLiveMayChangeOnceAnHourUnlessSaidOtherwise() throws Exception {
    assertEquals(Duration.ofHours(1), read(Map.of(), Map.of()).timeToLiveInterval());
    Map<Setting<?>, String> none = Map.of(Settings.TIME_TO_LIVE_INTERVAL, "0");
    assertEquals(Duration.ZERO, read(none, Map.of()).timeToLiveInterval());
    ConfigurationException thrown =
        assertThrows(
            ConfigurationException.class,
            () -> read(Map.of(Settings.TIME_TO_LIVE_INTERVAL, "1h"), Map.of()));
    assertEquals(
        List.of("--time-to-live-interval: '1h' is not a number of seconds"), thrown.errors());
  }

  @Test
  void originsOfWebPagesAreAListOrAStar() throws Exception {
    assertEquals(List.of(), read(Map.of(), Map.of()).allowedOrigins());
    assertEquals(List.of("*"), read(Map.of(Settings.CORS, "*"), Map.of()).allowedOrigins());
    assertEquals(
        List.of("https://app.example", "http://other.example:3000"),
        read(Map.of(), Map.of("PARTITA_CORS", "https://app.example, http://other.example:3000"))
            .allowedOrigins());
    for (String wrong : List.of("app.example", "https://app.example/", "null", "https://a.b,c")) {
      ConfigurationException thrown =
          assertThrows(
              ConfigurationException.class,
              () -> read(Map.of(Settings.CORS, wrong), Map.of()),
              wrong);
      assertEquals(
          List.of(
              "--cors: '"
                  + wrong
                  + "' is not a list of origins (scheme://host or scheme://host:port), nor *"),
          thrown.errors());
    }
  }

  @Test
  void aMissingFileIsAnError() {
    Optional<Path> missing = Optional.of(directory.resolve("none"));
    ConfigurationException thrown =
        assertThrows(
            ConfigurationException.class,
            () -> new ConfigurationReader(Map.of(), Map.of(), missing, Duration.ZERO).read());
    assertEquals(
        List.of("--config: " + directory.resolve("none") + " does not exist"), thrown.errors());
  }

  @Test
  void ofDataAndInMemoryTheHigherSourceCounts() throws Exception {
    assertNull(read(Map.of(Settings.IN_MEMORY, "true"), Map.of()).dataDirectory());
    assertNull(
        read(Map.of(Settings.IN_MEMORY, "true"), Map.of("PARTITA_DATA", "d")).dataDirectory());
    assertEquals(
        Path.of("d"),
        read(Map.of(Settings.DATA, "d"), Map.of("PARTITA_IN_MEMORY", "true")).dataDirectory());
    ConfigurationException thrown =
        assertThrows(
            ConfigurationException.class,
            () -> read(Map.of(Settings.DATA, "d", Settings.IN_MEMORY, "true"), Map.of()));
    assertEquals(List.of("--data and --in-memory exclude each other"), thrown.errors());
  }
}
