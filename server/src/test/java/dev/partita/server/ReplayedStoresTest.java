package dev.partita.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayedStoresTest {
  @Test
  void aMissingLogDeviceIsReported(@TempDir Path directory) throws Exception {
    Path logs = Files.createSymbolicLink(directory.resolve("logs"), directory.resolve("device"));
    List<String> remarks = new ArrayList<>();
    try (ReplayedStores stores = new ReplayedStores(directory.resolve("copies"))) {
      stores.add(1, directory.resolve("store"), logs, remarks);
    }
    assertTrue(remarks.toString().contains(logs + " is missing"), remarks::toString);
  }
}
