package dev.partita.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.AbstractEventListener;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.TableFileCreationInfo;

@EnabledOnOs(OS.LINUX)
class ExitHandlerTest {
  private static final int STATUS = 70;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"halt", "exit"})
  void aProcessEndsWhileAFlushCallsAListener(String how) throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Flusher.class.getName(),
                directory.toString(),
                how)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      assertTrue(process.waitFor(2, TimeUnit.MINUTES), "the process hangs");
      assertEquals(STATUS, process.exitValue());
    } finally {
      process.destroyForcibly();
    }
  }

  /** Ends the process from a listener, which runs on a background thread of RocksDB. */
  static final class Flusher {
    private Flusher() {}

    public static void main(String[] arguments) throws Exception {
      RocksDbLibrary.load();
      for (Thread thread : Thread.getAllStackTraces().keySet()) {
        if (thread.getName().equals(ExitHandler.THREAD_NAME)) {
          thread.join();
        }
      }
      AbstractEventListener listener =
          new AbstractEventListener() {
            @Override
            public void onTableFileCreated(TableFileCreationInfo file) {
              if (arguments[1].equals("halt")) {
                Runtime.getRuntime().halt(STATUS);
              }
              System.exit(STATUS);
            }
          };
      try (Options options = new Options().setCreateIfMissing(true);
          RocksDB store = RocksDB.open(options.setListeners(List.of(listener)), arguments[0]);
          FlushOptions flush = new FlushOptions().setWaitForFlush(false)) {
        store.put(new byte[1], new byte[1]);
        store.flush(flush);
        new CountDownLatch(1).await();
      }
    }
  }
}
