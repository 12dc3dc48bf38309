package dev.partita.access.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ArchivedIdentitiesTest {
  @Test
  void neitherEncryptedNorHashedSecretsAreArchived() {
    byte[] secret = "classified".getBytes(StandardCharsets.UTF_8);
    Map<String, byte[]> stored =
        Stream.<StoredRecord>of(
                new Setup(AuthMode.REQUIRED, "AKIA1", secret),
                new User(
                    new Profile("shop", "AIDA1", 1, Map.of(), List.of()),
                    true,
                    List.of(new AccessKey("AKIA2", secret, true, 1))),
                new MetricsToken("scraper", secret, 1))
            .collect(Collectors.toMap(StoredRecord::recordName, StoredRecord::encode));
    Map<String, byte[]> archived =
        ArchivedIdentities.decode(ArchivedIdentities.of(stored)).source();
    assertEquals(stored.keySet(), archived.keySet());
    archived.forEach((name, bytes) ->
        assertFalse(new String(bytes, StandardCharsets.ISO_8859_1).contains("classified"), name));
  }
}
