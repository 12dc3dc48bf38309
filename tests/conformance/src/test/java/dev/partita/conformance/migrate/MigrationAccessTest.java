package dev.partita.conformance.migrate;

import static dev.partita.conformance.migrate.Migrator.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.sun.net.httpserver.HttpServer;
import dev.partita.client.AwsProfile;
import dev.partita.client.Credentials;
import dev.partita.conformance.CommandRun;
import dev.partita.conformance.ServerProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A migration with the least policies, and keys from a process and from a container. */
@Tag("slow")
class MigrationAccessTest {
  @TempDir Path directory;

  @Test
  void thePrintedPoliciesSufficeAndKeysAreRenewed() throws Exception {
    Path data = directory.resolve("data");
    try (ServerProcess server = ServerProcess.startPooled(data, "--auth", "required");
        Migrator migrator = new Migrator(directory)) {
      Path administrator = data.resolve("administrator.credentials");
      Site site = new Site(server.address(), Optional.of(keys(administrator)));
      String table = site.create("");
      site.fill(table, 3);
      site.enableExpiry(table);
      String[] request = Migrator.between(site, site, "--enable-stream", table + "=Copy");
      List<String> policies =
          migrator
              .run(
                  0,
                  "start",
                  with(
                      request,
                      "--dry-run",
                      "--from-credentials=" + administrator,
                      "--to-credentials=" + administrator))
              .lines()
              .filter(line -> line.contains("\"Statement\""))
              .map(line -> line.substring(line.indexOf('{')))
              .toList();
      Credentials reader = user(site, administrator, "reader", policies.get(0));
      Credentials writer = user(site, administrator, "writer", policies.get(1));
      HttpServer issuer = issuer(writer);
      try {
        Path keys = directory.resolve("keys.json");
        Files.writeString(keys, json(reader));
        configure(migrator, keys, "http://127.0.0.1:" + issuer.getAddress().getPort());
        migrator.follow(with(request, "--from-profile=renewed"));
        assertFalse(migrator.log().contains("would show"), migrator.log());
        Files.delete(keys);
        migrator.awaitTable(
            status -> status.get("Problem").text().contains("failed to get the keys"));
        site.put(table, "meanwhile", 1, "");
        Files.writeString(keys, json(reader));
        migrator.awaitCurrent("LagMillis");
        assertContains(migrator.run(1, "finish", "--reverse"), "the source refused BatchWriteItem");
        assertContains(
            migrator.run(1, "finish", "--reverse", "--dry-run"),
            "would block: the source refused BatchWriteItem",
            "would block: the target refused DescribeStream");
        attach(site, administrator, "reader", policies.get(2));
        attach(site, administrator, "writer", policies.get(3));
        migrator.run(0, "finish", "--reverse", "--quiet-period=1");
        site.put("Copy", "back", 1, "");
        migrator.awaitCurrent("LagMillis");
        assertEquals(17, site.items(table).size());
        assertEquals(site.items(table), site.items("Copy"));
      } finally {
        issuer.stop(0);
      }
    }
  }

  private static String[] with(String[] words, String... more) {
    return Stream.concat(Stream.of(words), Stream.of(more)).toArray(String[]::new);
  }

  private static Credentials keys(Path file) throws IOException {
    return AwsProfile.find("default", Map.of("AWS_SHARED_CREDENTIALS_FILE", file.toString()))
        .orElseThrow()
        .credentials("us-east-1");
  }

  private Credentials user(Site site, Path administrator, String name, String policy)
      throws Exception {
    Path file = directory.resolve(name + ".credentials");
    iam(site, administrator, "users", "create", name);
    iam(site, administrator, "keys", "create", name, "--output", file.toString());
    attach(site, administrator, name, policy);
    return keys(file);
  }

  private void attach(Site site, Path administrator, String user, String policy) throws Exception {
    String name = "p-" + UUID.randomUUID();
    iam(
        site,
        administrator,
        "policies",
        "put",
        name,
        Files.writeString(directory.resolve(name), policy).toString());
    iam(site, administrator, "policies", "attach", name, "--user", user);
  }

  private static void iam(Site site, Path administrator, String... words) throws Exception {
    CommandRun run =
        CommandRun.of(
            with(
                with(new String[] {"iam"}, words),
                "--endpoint=" + site.address(),
                "--credentials=" + administrator));
    assertEquals(0, run.exitCode(), run.output());
  }

  private static String json(Credentials keys) {
    return ("{'Version':1,'Expiration':'2999-01-01T00:00:00Z',"
            + "'AccessKeyId':'%s','SecretAccessKey':'%s'}")
        .formatted(keys.accessKeyId(), keys.secretAccessKey())
        .replace('\'', '"');
  }

  /** Serves a container's keys. */
  private static HttpServer issuer(Credentials keys) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(json(keys).getBytes(UTF_8));
          }
        });
    server.start();
    return server;
  }

  /** The profile's keys expire two seconds after they were read, so the script runs often. */
  private void configure(Migrator migrator, Path keys, String issuer) throws IOException {
    Path script =
        Files.writeString(
            directory.resolve("keys.sh"),
            """
            end=$(($(date +%s) + 2)) format=+%Y-%m-%dT%H:%M:%SZ
            time=$(date -u -d "@$end" $format 2>/dev/null || date -u -r "$end" $format)
            exec sed "s/2999-01-01T00:00:00Z/$time/" "$1"
            """);
    Path config =
        Files.writeString(
            directory.resolve("config"),
            "[profile renewed]\ncredential_process = sh %s %s\n".formatted(script, keys));
    migrator.environment.put("HOME", directory.toString());
    migrator.environment.put("AWS_CONFIG_FILE", config.toString());
    migrator.environment.put("AWS_CONTAINER_CREDENTIALS_FULL_URI", issuer);
  }
}
