package dev.partita.lab.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class DeviceWritesTest {
  private static final List<String> STATISTICS =
      List.of(
          "   7       0 loop0 1 2 3 4 5 6 70 8 0 10 11",
          " 259       0 nvme0n1 1 2 3 4 5 6 900 8 0 10 11",
          " 259     257 nvme9n1 1 2 3 4 5 6 4 8 0 10 11");

  @Test
  void countsTheSectorsOfTheDirectorysDevice() {
    assertEquals(70 * 512, DeviceWrites.bytes(STATISTICS, 0x700));
    assertEquals(900 * 512, DeviceWrites.bytes(STATISTICS, 0x10300));
    assertEquals(4 * 512, DeviceWrites.bytes(STATISTICS, 0x110301));
  }

  @Test
  void aFileSystemWithoutADeviceHasNoCount() {
    assertEquals(Double.NaN, DeviceWrites.bytes(STATISTICS, 0x1f));
  }
}
