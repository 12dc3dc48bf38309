package dev.partita.cli.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.client.Endpoint;
import dev.partita.client.RequestSigner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Reads options only; no request is sent. */
class ServerOptionsTest {
  private static final String TLS = "--endpoint=https://127.0.0.1:1";

  private final Map<String, String> environment = new HashMap<>();

  @TempDir private Path home;

  @BeforeEach
  void writeProfiles() throws IOException {
    environment.put("HOME", home.toString());
    Path aws = Files.createDirectory(home.resolve(".aws"));
    Files.writeString(
        aws.resolve("credentials"),
        """
        [default]
        aws_access_key_id = USUAL
        aws_secret_access_key = fake
        [shop]
        aws_access_key_id = SHOP
        aws_secret_access_key = fake
        """);
    Files.writeString(
        aws.resolve("config"),
        """
        [profile shop]
        region = eu-west-1
        endpoint_url = http://127.0.0.1:9100
        [profile staging]
        endpoint_url = http://127.0.0.1:9200
        services = own
        [services own]
        s3 =
          endpoint_url = http://127.0.0.1:9300
        dynamodb =
          endpoint_url = http://127.0.0.1:9400
        [profile deaf]
        endpoint_url = http://127.0.0.1:9500
        ignore_configured_endpoint_urls = True
        [profile dangling]
        services = none
        [profile secure]
        endpoint_url = https://127.0.0.1:9600
        ca_bundle = missing.pem
        [profile keyless]
        output = json
        [profile temporary]
        credential_process = cat "%s"
        """
            .formatted(home.resolve("keys")));
  }

  private Endpoint read(String... words) {
    return CommandLine.populateCommand(new ServerOptions(environment), words).read();
  }

  private String key(String... words) {
    return read(words).credentials().orElseThrow().accessKeyId();
  }

  @Test
  void keysComeFromTheOptionThenTheVariablesThenTheProfiles() {
    assertEquals(Optional.empty(), read().credentials());
    assertEquals("USUAL", key(TLS));
    environment.put("AWS_PROFILE", "shop");
    assertEquals("SHOP", key());
    assertEquals("eu-west-1", read().region());
    assertEquals(9100, read().address().getPort());
    assertEquals(Optional.empty(), read("--unsigned").credentials());
    environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "VARIABLE", "AWS_SECRET_ACCESS_KEY", "fake"));
    assertEquals("VARIABLE", key());
    assertEquals("SHOP", key("--profile=shop"));
    assertEquals(9100, read("--profile=shop").address().getPort());
  }

  @Test
  void anUnusableProfileIsAnError() {
    for (String profile : new String[] {"keyless", "missing"}) {
      environment.put("AWS_PROFILE", profile);
      for (String word : new String[] {TLS, "--region=eu-west-1", "--profile=" + profile}) {
        String message =
            assertThrows(IllegalArgumentException.class, () -> read(word)).getMessage();
        assertTrue(message.contains("AWS profile " + profile), message);
      }
    }
  }

  private int port(String... words) throws IOException {
    int port = read(words).address().getPort();
    AdminOptions admin = CommandLine.populateCommand(new AdminOptions(environment), words);
    assertEquals(port, admin.client().endpoint().getPort());
    return port;
  }

  private void useVariableKeys() {
    environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "VARIABLE", "AWS_SECRET_ACCESS_KEY", "fake"));
  }

  private String refusal(String... words) {
    return assertThrows(IllegalArgumentException.class, () -> read(words)).getMessage();
  }

  @Test
  void theEndpointIsFoundInTheOrderOfBotocore() throws IOException {
    useVariableKeys();
    assertEquals(8000, port());
    environment.put("AWS_DEFAULT_PROFILE", "shop");
    assertEquals(9100, port());
    environment.put("AWS_PROFILE", "staging");
    assertEquals(9400, port());
    assertEquals(9100, port("--profile=shop"));
    assertEquals(9400, port("--credentials=" + home.resolve(".aws/credentials")));
    environment.put("AWS_ENDPOINT_URL", "http://127.0.0.1:9001");
    assertEquals(9001, port("--profile=shop"));
    environment.put("AWS_ENDPOINT_URL_DYNAMODB", "http://127.0.0.1:9002");
    assertEquals(9002, port());
    assertEquals(9003, port("--endpoint=http://127.0.0.1:9003"));
  }

  @Test
  void configuredEndpointsCanBeIgnored() throws IOException {
    useVariableKeys();
    environment.put("AWS_PROFILE", "deaf");
    environment.put("AWS_ENDPOINT_URL", "http://127.0.0.1:9001");
    assertEquals(8000, port());
    assertEquals(9003, port("--endpoint=http://127.0.0.1:9003"));
    environment.put("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", "false");
    assertEquals(9001, port());
    environment.put("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", "TRUE");
    assertEquals(8000, port("--profile=shop"));
  }

  @Test
  void theDefaultProfileNamesAServerWithItsRegionAndKeys() throws IOException {
    Path config = home.resolve("other");
    environment.put("AWS_CONFIG_FILE", config.toString());
    Files.writeString(config, "[default]\nregion = eu-north-1\n");
    assertEquals("eu-north-1", read().region());
    assertEquals(Optional.empty(), read().credentials());
    Files.writeString(config, "[default]\nendpoint_url = http://127.0.0.1:9700\n");
    assertEquals(9700, port());
    assertEquals("USUAL", key());
    Files.writeString(config, "endpoint_url");
    assertTrue(refusal().contains("failed to read the AWS profiles"), refusal());
  }

  @Test
  void aBrokenSettingOfAProfileIsAnError() {
    useVariableKeys();
    environment.put("AWS_PROFILE", "dangling");
    assertTrue(refusal().contains("[services none]"), refusal());
    environment.put("AWS_PROFILE", "secure");
    assertTrue(refusal().contains("missing.pem"), refusal());
    environment.put("AWS_PROFILE", "missing");
    assertTrue(refusal(TLS).contains("there is no AWS profile missing"), refusal(TLS));
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void temporaryKeysAreRenewed() throws IOException {
    String keys =
        "{\"Version\":1,\"AccessKeyId\":\"%s\",\"SecretAccessKey\":\"fake\","
            + "\"SessionToken\":\"fake\",\"Expiration\":\"%s\"}";
    Files.writeString(home.resolve("keys"), keys.formatted("OLD", Instant.now()));
    RequestSigner signer = RequestSigner.of(read("--profile=temporary"));
    Files.writeString(home.resolve("keys"), keys.formatted("NEW", Instant.now().plusSeconds(3600)));
    String header = signer.sign("target", new byte[0]).get("Authorization").getFirst();
    assertTrue(header.contains("Credential=NEW/"), header);
  }

  @Test
  void anUnderscoreInTheHostIsExplained() {
    String message =
        assertThrows(IllegalArgumentException.class, () -> read("--endpoint=http://shop_db:8000"))
            .getMessage();
    assertTrue(message.contains("underscore"), message);
  }
}
