package dev.partita.monitoring.notification;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a program without a shell or arguments, with the message as its standard input. */
record Command(Path program) implements Destination {
  private static final Logger LOGGER = LoggerFactory.getLogger(Command.class);

  @Override
  public @Nullable String deliver(byte[] message, Duration timeout) throws InterruptedException {
    Process process;
    try {
      process =
          new ProcessBuilder(program.toAbsolutePath().toString())
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.INHERIT)
              .start();
    } catch (IOException failure) {
      LOGGER.warn("failed to start the alarm command: {}", failure.getMessage());
      return "the command failed to start";
    }
    try {
      // On its own thread: the write blocks if the program does not read.
      Thread.ofPlatform().daemon().name("alarm-command-input").start(() -> feed(process, message));
      if (!process.waitFor(timeout)) {
        return "the command timed out";
      }
      return process.exitValue() == 0 ? null : "the command exited with " + process.exitValue();
    } finally {
      if (process.isAlive()) {
        List<ProcessHandle> children = process.descendants().toList();
        process.toHandle().destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
      }
    }
  }

  private static void feed(Process process, byte[] message) {
    try (OutputStream input = process.getOutputStream()) {
      input.write(message);
    } catch (IOException closed) {
      LOGGER.debug("the alarm command did not read its input", closed);
    }
  }
}
