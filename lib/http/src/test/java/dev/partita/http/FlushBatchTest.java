package dev.partita.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class FlushBatchTest {
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final FlushBatch batch = new FlushBatch(tasks::add);
  private final AtomicInteger flushed = new AtomicInteger();

  @Test
  void eachPassEndsWithAllFlushes() {
    for (int pass = 1; pass <= 2; pass++) {
      batch.add(flushed::incrementAndGet);
      batch.add(() -> batch.add(flushed::incrementAndGet));
      assertEquals(1, tasks.size());
      tasks.remove().run();
      assertEquals(2 * pass, flushed.get());
    }
  }

  @Test
  void aLongPassDelaysAResponseByALimitedNumberOfReads() {
    for (int earlier = 0; earlier < 2; earlier++) {
      batch.add(flushed::incrementAndGet);
      for (int read = 0; read < FlushBatch.READS_MAX; read++) {
        assertEquals(earlier, flushed.get());
        batch.readEnded();
      }
      assertEquals(earlier + 1, flushed.get());
    }
  }
}
