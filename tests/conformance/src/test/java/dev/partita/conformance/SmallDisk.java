package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A small file system in memory, mounted for a test, so that a disk can really be filled. */
public final class SmallDisk implements AutoCloseable {
  private static final long COMMAND_SECONDS_MAX = 120;
  private static final int CHUNK_BYTES = 64 << 10;

  private final Path directory;

  private SmallDisk(Path directory) {
    this.directory = directory;
  }

  /**
   * Mounts a disk on {@code directory}, which must be empty. Skips the test if that is not
   * permitted, or fails it if the environment contains {@code CI=true}.
   */
  public static SmallDisk mount(Path directory, int mebibytes) {
    SmallDisk disk = mountIfPermitted(directory, mebibytes);
    assertTrue(
        disk != null || !"true".equals(System.getenv("CI")), "mounting a tmpfs must work in CI");
    assumeTrue(disk != null, "a full disk is tested where a tmpfs can be mounted (Linux, as root)");
    return Objects.requireNonNull(disk);
  }

  /** Likewise, but returns null if that is not permitted. */
  public static @Nullable SmallDisk mountIfPermitted(Path directory, int mebibytes) {
    int status =
        run("mount", "-t", "tmpfs", "-o", "size=" + mebibytes + "m", "tmpfs", directory.toString());
    return status == 0 ? new SmallDisk(directory) : null;
  }

  public Path directory() {
    return directory;
  }

  /** Writes to a file until it has {@code bytesMax} bytes or the disk is full. */
  public void fill(Path file, long bytesMax) throws IOException {
    byte[] chunk = new byte[CHUNK_BYTES];
    try (OutputStream output = Files.newOutputStream(file)) {
      for (long bytes = 0; bytes < bytesMax; bytes += CHUNK_BYTES) {
        output.write(chunk);
      }
    } catch (IOException full) {
      assertTrue(full.toString().contains("No space left"), full::toString);
    }
  }

  /** Changes the size, which takes no memory. Returns false if the files need more. */
  public boolean resize(long bytes) {
    return run("mount", "-o", "remount,size=" + bytes, directory.toString()) == 0;
  }

  /** The exit code; -1 if the command does not exist. */
  private static int run(String... command) {
    try {
      Process process = new ProcessBuilder(List.of(command)).inheritIO().start();
      assertTrue(process.waitFor(COMMAND_SECONDS_MAX, TimeUnit.SECONDS), String.join(" ", command));
      return process.exitValue();
    } catch (IOException thereIsNoSuchCommand) {
      return -1;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  @Override
  public void close() {
    // With -l, so that it also works while a server from a failed test is still running.
    assertEquals(0, run("umount", "-l", directory.toString()), () -> "umount " + directory);
  }
}
