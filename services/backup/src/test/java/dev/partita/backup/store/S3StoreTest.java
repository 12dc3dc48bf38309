package dev.partita.backup.store;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.partita.backup.store.ObjectStoreException.Reason;
import dev.partita.testing.LoopbackServer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class S3StoreTest extends ObjectStoreContract {
  private static LoopbackServer server;
  private static ObjectStores stores;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    assumeTrue(LoopbackServer.find("weed").isPresent(), "SeaweedFS (weed) is not on the PATH");
    System.setProperty("aws.disableEc2Metadata", "true");
    System.setProperty("aws.accessKeyId", LoopbackServer.CREDENTIAL);
    System.setProperty("aws.secretAccessKey", LoopbackServer.CREDENTIAL);
    server = LoopbackServer.seaweedFs(directory, "archive", "data");
    stores = new S3Stores(server.endpoint(), "us-east-1", "archive", "1");
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.close();
      stores.close();
    }
  }

  @Override
  ObjectStores stores() {
    return stores;
  }

  @Test
  void aPutNeverCreatesABucket() {
    assertThrows(
        ObjectStoreException.class, () -> bucket("other").put("key", new byte[4 << 20], 4 << 20));
  }

  @Test
  void wrongCredentialsAreDenied() {
    System.setProperty("aws.secretAccessKey", "wrong");
    try {
      assertRejected(
          Reason.ACCESS_DENIED, () -> bucket("data").put("denied", new byte[4 << 20], 4 << 20));
    } finally {
      System.setProperty("aws.secretAccessKey", LoopbackServer.CREDENTIAL);
    }
  }
}
