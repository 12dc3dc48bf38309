package dev.partita.inspect.capture;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class InspectorPoolTest {
  @Test
  void atMost256ReportsWait() {
    InspectorPool pool = new InspectorPool(64 << 20);
    Semaphore ended = new Semaphore(0);
    Semaphore started = new Semaphore(0);
    pool.reports.execute(() -> {
      started.release();
      ended.acquireUninterruptibly();
    });
    started.acquireUninterruptibly();
    try {
      for (int report = 0; report < 256; report++) {
        pool.reports.execute(() -> {});
      }
      assertThrows(RejectedExecutionException.class, () -> pool.reports.execute(() -> {}));
    } finally {
      ended.release();
    }
  }
}
