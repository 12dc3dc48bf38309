package dev.partita.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OpenFilesTest {

  @ParameterizedTest
  @CsvSource({"1024, 331, 165", "4096, 2379, 1189", "10240, 6475, 3237", "65536, 20000, 45008"})
  void connectionsAndDataFilesShareWhatMayBeOpen(long max, int connections, int dataFiles) {
    OpenFiles files = new OpenFiles(max);
    assertEquals(connections, files.connections());
    assertEquals(dataFiles, files.dataFiles());
  }

  @ParameterizedTest
  @ValueSource(longs = {1024, 2000, 4096, 10_240, 20_000, 65_536, 1 << 20})
  void someHundredsAreAlwaysLeft(long max) {
    OpenFiles files = new OpenFiles(max);
    assertTrue(files.connections() + files.dataFiles() <= max - 400);
  }

  @Test
  void theSystemSaysHowManyThereAre() {
    assertTrue(OpenFiles.ofProcess().max() >= 256);
  }
}
