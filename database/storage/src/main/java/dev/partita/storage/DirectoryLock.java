package dev.partita.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a second process out of a data directory. The operating system releases the lock when the
 * process ends, for any reason. The file contains the process id, for the error message of the
 * second process.
 */
final class DirectoryLock implements AutoCloseable {
  static final String FILE_NAME = "LOCK";

  /** Far behind the text, so that the text can be read even where locks are mandatory. */
  private static final long LOCKED_POSITION = Long.MAX_VALUE - 1;

  private final FileChannel channel;

  private DirectoryLock(FileChannel channel) {
    this.channel = channel;
  }

  /** Locks {@code directory}; returns null if this or another process has locked it already. */
  static @Nullable DirectoryLock tryAcquire(Path directory) throws IOException {
    FileChannel channel =
        FileChannel.open(
            directory.resolve(FILE_NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      FileLock lock = channel.tryLock(LOCKED_POSITION, 1, false);
      // Another process may have deleted this left-over directory, and the lock file with it.
      if (lock == null || !Files.exists(directory.resolve(FILE_NAME))) {
        channel.close();
        return null;
      }
      channel.truncate(0);
      channel.write(
          ByteBuffer.wrap(
              (ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII)));
      return new DirectoryLock(channel);
    } catch (OverlappingFileLockException e) {
      channel.close();
      return null;
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  /** The process id in the lock file of {@code directory}; null if there is none. */
  static @Nullable Long holder(Path directory) {
    try {
      return Long.valueOf(Files.readString(directory.resolve(FILE_NAME)).strip());
    } catch (IOException | NumberFormatException e) {
      return null;
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
