package dev.partita.server.memory;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.foreign.Arena;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Tag("slow")
@EnabledOnOs(OS.LINUX)
class NativeHeapTrimmerTest {
  private static final long FREED_BYTES = 512L << 20;
  private static final int BLOCK_BYTES = 32 << 10;

  /** Like a block cache that keeps a few blocks among those that it has evicted. */
  @Test
  void returnsFreeChunksBetweenLiveOnes() throws InterruptedException {
    try (Arena kept = Arena.ofConfined()) {
      try (Arena evicted = Arena.ofConfined()) {
        for (long block = 0; block < FREED_BYTES / BLOCK_BYTES; block++) {
          evicted.allocate(BLOCK_BYTES).fill((byte) 1);
          if (block % 64 == 0) {
            kept.allocate(BLOCK_BYTES).fill((byte) 1);
          }
        }
      }
      long fragmented = ResidentMemory.bytes().orElseThrow();
      assertTrue(fragmented > FREED_BYTES, "the allocator kept only " + fragmented + " bytes");

      try (var _ = NativeHeapTrimmer.start(FREED_BYTES)) {
        while (ResidentMemory.bytes().orElseThrow() > fragmented - FREED_BYTES * 3 / 4) {
          Thread.sleep(50);
        }
      }
    }
  }
}
