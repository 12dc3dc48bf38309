package dev.partita.cli.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * A file that names a running process: its number and when it started, because numbers are used
 * again.
 */
record ProcessFile(Path file) {

  void write(ProcessHandle process) throws IOException {
    Files.writeString(file, process.pid() + " " + started(process));
  }

  /** The process, if it still runs. */
  Optional<ProcessHandle> find() throws IOException {
    String[] words;
    try {
      words = Files.readString(file).strip().split(" ");
    } catch (NoSuchFileException none) {
      return Optional.empty();
    }
    try {
      long started = Long.parseLong(words[words.length - 1]);
      return ProcessHandle.of(Long.parseLong(words[0]))
          .filter(
              process -> process.isAlive() && started(process) == started && !isZombie(process));
    } catch (NumberFormatException cutShort) {
      return Optional.empty();
    }
  }

  /** The JDK reports a killed process as alive until its parent has reaped it. */
  private static boolean isZombie(ProcessHandle process) {
    try {
      String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
      return stat.startsWith(") Z", stat.lastIndexOf(')'));
    } catch (IOException goneOrNotLinux) {
      return !process.isAlive();
    }
  }

  private static long started(ProcessHandle process) {
    return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
  }
}
