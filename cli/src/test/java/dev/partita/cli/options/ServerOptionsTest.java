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
    assertEquals(8000, read().address().getPort());
    assertEquals(Optional.empty(), read("--unsigned").credentials());
    environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "VARIABLE", "AWS_SECRET_ACCESS_KEY", "fake"));
    assertEquals("VARIABLE", key());
    assertEquals("SHOP", key("--profile=shop"));
    assertEquals(9100, read("--profile=shop").address().getPort());
  }

  @Test
  void anUnusableProfileIsNamedUnlessALocalServerNeedsNone() {
    for (String profile : new String[] {"keyless", "missing"}) {
      environment.put("AWS_PROFILE", profile);
      assertEquals(Optional.empty(), read().credentials());
      for (String word : new String[] {TLS, "--profile=" + profile}) {
        String message =
            assertThrows(IllegalArgumentException.class, () -> read(word)).getMessage();
        assertTrue(message.contains("AWS profile " + profile), message);
      }
    }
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
