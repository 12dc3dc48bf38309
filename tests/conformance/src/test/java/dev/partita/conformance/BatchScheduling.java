package dev.partita.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * With {@code -Dpartita.batch-scheduling=true}, gives the test thread Linux's SCHED_BATCH policy,
 * which its clients and servers inherit. A thread that wakes up then waits for the end of the
 * running thread's time slice, which saves context switches when many JVMs share few cores.
 */
public final class BatchScheduling implements BeforeAllCallback {
  private boolean isPending =
      Boolean.getBoolean("partita.batch-scheduling") && OS.LINUX.isCurrentOs();

  @Override
  public void beforeAll(ExtensionContext context) throws InterruptedException {
    if (!isPending) {
      return;
    }
    isPending = false;
    try {
      Path thread = Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName();
      Process chrt = new ProcessBuilder("chrt", "--batch", "--pid", "0", thread.toString()).start();
      if (chrt.waitFor() != 0) {
        throw new IOException("chrt ended with status " + chrt.exitValue());
      }
    } catch (IOException failed) {
      System.err.println("the tests keep the default scheduling policy: " + failed);
    }
  }
}
