package dev.partita.server.disaster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.access.identity.ArchivedIdentities;
import dev.partita.access.identity.IdentityRecovery;
import dev.partita.backup.disaster.Inventory;
import dev.partita.backup.job.RecordJson;
import dev.partita.monitoring.definition.Definition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The fixture is the second line of a database's record. Never regenerate it. */
class ReleasedInventoryTest {
  private static final Path FIXTURE =
      Path.of("src/test/resources/released/format-8-inventory.json");

  @Test
  void theIdentitiesAndDefinitionsOfFormat8AreRead() throws Exception {
    Inventory inventory = RecordJson.read(Files.readAllBytes(FIXTURE), Inventory.class);
    IdentityRecovery recovery =
        new IdentityRecovery(
            ArchivedIdentities.decode(inventory.identities()),
            ArchivedIdentities.decode(Map.of()),
            List.of(),
            _ -> {});
    recovery.run();
    assertEquals(
        List.of("policy orders", "user gone", "user shop", "role reader"), recovery.restored());
    List<String> leftOut = recovery.leftOut();
    assertEquals(3, leftOut.size(), leftOut.toString());
    assertTrue(leftOut.getFirst().matches("access key \\w{20} of user shop.*"));
    assertTrue(leftOut.get(1).startsWith("metrics token prom"));
    assertTrue(leftOut.getLast().endsWith("'partita iam mode required'"));

    assertEquals(8, inventory.monitoring().size());
    for (var definition : inventory.monitoring().entrySet()) {
      assertEquals(definition.getKey(), Definition.parse(definition.getValue()).name());
    }
  }
}
