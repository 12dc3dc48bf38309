package dev.partita.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.cli.ServerHost;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A child process, whose output goes to the server that currently runs in it. */
final class ServerJvm {
  /** Receives the lines of both streams. */
  interface Output {
    void line(String line);

    /** Called when a stream ends. */
    void ended();
  }

  /** With {@code -Dpartita.output=true} tests show what servers print. */
  private static final boolean SHOWS_OUTPUT = Boolean.getBoolean("partita.output");

  private static final int STREAMS = 2;

  private static final Output DISCARD =
      new Output() {
        @Override
        public void line(String line) {}

        @Override
        public void ended() {}
      };

  private final Process process;
  private final List<Thread> readers = new ArrayList<>();

  /** Each stream adds a permit when it reports an idle host or ends. */
  private final Semaphore quietStreams = new Semaphore(0);

  private volatile Output output = DISCARD;
  private volatile boolean hasEnded;
  private long stopDeadline;

  ServerJvm(ProcessBuilder command) {
    try {
      process = command.start();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  Process process() {
    return process;
  }

  /** Sends all further output to a server. */
  void attach(Output server) {
    output = server;
    if (readers.isEmpty()) {
      readers.add(read(process.getInputStream(), "out"));
      readers.add(read(process.getErrorStream(), "err"));
    } else if (hasEnded) {
      server.ended();
    }
  }

  private Thread read(InputStream stream, String name) {
    return Thread.ofPlatform()
        .daemon()
        .name("server-" + process.pid() + "-" + name)
        .start(() -> {
          try (BufferedReader lines = new BufferedReader(new InputStreamReader(stream, UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
              if (SHOWS_OUTPUT) {
                System.out.println(process.pid() + " " + line);
              }
              if (line.equals(ServerHost.IDLE)) {
                quietStreams.release();
              } else {
                output.line(line);
              }
            }
          } catch (IOException closed) {
            output.line("(stream closed: " + closed.getMessage() + ")");
          }
          hasEnded = true;
          quietStreams.release();
          output.ended();
        });
  }

  /** Sends a line to a {@link ServerHost}. */
  void send(String line) {
    try {
      process.getOutputStream().write((line + "\n").getBytes(UTF_8));
      process.getOutputStream().flush();
    } catch (IOException ended) {
      // The readers report the end of the process.
    }
  }

  /** Discards the output from now on. */
  void detach() {
    output = DISCARD;
  }

  /** Asks a {@link ServerHost} to stop its server within a time. */
  void requestStop(Duration timeout) {
    stopDeadline = System.nanoTime() + timeout.toNanos();
    send(ServerHost.STOP);
  }

  /** After {@link #requestStop}: whether the host is ready for another server. */
  boolean awaitIdle() {
    try {
      long nanos = stopDeadline - System.nanoTime();
      return quietStreams.tryAcquire(STREAMS, nanos, TimeUnit.NANOSECONDS) && !hasEnded;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Waits until an ended process's output has been read. */
  void awaitOutput() throws InterruptedException {
    for (Thread reader : readers) {
      reader.join(Patience.MAX);
    }
  }
}
