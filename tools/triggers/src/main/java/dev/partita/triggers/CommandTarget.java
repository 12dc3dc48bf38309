package dev.partita.triggers;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command for each batch. Its standard input is the event that a Lambda function would
 * receive. Exit code 0 means success, if the command has read the event. The command's output is
 * passed on immediately; if the command fails, the last part of it becomes the cause in the log.
 */
public final class CommandTarget implements TriggerHandler {
  private static final int ANSWER_BYTES_MAX = 1 << 20;
  private static final int EXCERPT_BYTES = 1000;
  private static final Duration OUTPUT_END_MAX = Duration.ofSeconds(2);
  private static final Duration TERMINATION_MAX = Duration.ofSeconds(2);

  private final List<String> command;
  private final @Nullable URI dynamoDb;
  private final boolean reportsItemFailures;
  private final OutputStream out;
  private final OutputStream err;

  /**
   * Uses {@code command}, a program and its arguments, without a shell.
   *
   * @param reportsItemFailures whether the command's standard output lists the failed records
   *     instead of being passed on: {@code {"batchItemFailures":[{"itemIdentifier":"SEQUENCE
   *     NUMBER"}]}}
   * @param out receives its standard output
   * @param err receives its standard error
   */
  public CommandTarget(
      List<String> command, boolean reportsItemFailures, OutputStream out, OutputStream err) {
    this(command, null, reportsItemFailures, out, err);
  }

  /**
   * The same, and points the command's AWS SDK at a server, unless a variable of this process names
   * one.
   *
   * @param dynamoDb null to leave the SDK alone
   */
  public CommandTarget(
      List<String> command,
      @Nullable URI dynamoDb,
      boolean reportsItemFailures,
      OutputStream out,
      OutputStream err) {
    if (command.isEmpty()) {
      throw new IllegalArgumentException("the command is empty");
    }
    this.command = List.copyOf(command);
    this.dynamoDb = dynamoDb;
    this.reportsItemFailures = reportsItemFailures;
    this.out = out;
    this.err = err;
  }

  /**
   * Whether the system would find this program.
   *
   * @param program the first word of a command
   * @param path the directories to search, as in the variable PATH
   */
  public static boolean isProgram(String program, String path) {
    if (program.contains(File.separator)) {
      return isExecutable(Path.of(program));
    }
    for (String directory : path.split(File.pathSeparator, -1)) {
      if (isExecutable(Path.of(directory, program))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isExecutable(Path file) {
    return Files.isRegularFile(file) && Files.isExecutable(file);
  }

  List<String> command() {
    return command;
  }

  @Override
  public DeliveryOutcome handle(StreamBatch batch) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(ProcessText.command(command, Map.of(), ProcessText.LOCALE));
    SdkEndpoint.setDefault(builder.environment(), dynamoDb);
    Process process = builder.start();
    Output output = new Output();
    try (CommandInput input = new CommandInput(process, batch.eventJson())) {
      Thread printed = thread("out", () -> drain(process.getInputStream(), output, true));
      Thread errors = thread("err", () -> drain(process.getErrorStream(), output, false));
      int exitCode = process.waitFor();
      // A child process of the command may keep the output open; do not wait for it.
      printed.join(OUTPUT_END_MAX);
      errors.join(OUTPUT_END_MAX);
      if (exitCode == 0 && input.isUnread()) {
        return new DeliveryOutcome.Failed(
            command.getFirst()
                + " did not read the event on its standard input; for a Lambda handler, use"
                + " --handler FILE.FUNCTION; to discard the event, use"
                + " sh -c 'cat >/dev/null; COMMAND'");
      }
      return outcome(exitCode, output);
    } finally {
      end(process);
      close(process.getInputStream());
      close(process.getErrorStream());
    }
  }

  private DeliveryOutcome outcome(int exitCode, Output output) {
    synchronized (output) {
      if (exitCode != 0) {
        String printed = (output.printed.text() + "\n" + output.errors.text()).strip();
        return new DeliveryOutcome.Failed(
            "%s ended with %d: %s".formatted(command.getFirst(), exitCode, printed));
      }
      if (!reportsItemFailures) {
        return new DeliveryOutcome.Delivered();
      }
      return output.tooLong
          ? new DeliveryOutcome.Failed("the command's output is longer than " + ANSWER_BYTES_MAX)
          : BatchItemFailures.read(output.answer.toByteArray());
    }
  }

  /** The output of one command so far. Synchronized on itself. */
  private static final class Output {
    private final Excerpt printed = new Excerpt(EXCERPT_BYTES);
    private final Excerpt errors = new Excerpt(EXCERPT_BYTES);
    private final ByteArrayOutputStream answer = new ByteArrayOutputStream();
    private boolean tooLong;
  }

  private static Thread thread(String name, Runnable body) {
    return Thread.ofVirtual().name("command-" + name).start(body);
  }

  private void drain(InputStream stream, Output output, boolean standard) {
    byte[] buffer = new byte[8192];
    boolean isAnswer = standard && reportsItemFailures;
    try {
      for (int count = stream.read(buffer); count >= 0; count = stream.read(buffer)) {
        synchronized (output) {
          (standard ? output.printed : output.errors).add(buffer, count);
          if (isAnswer) {
            output.tooLong |= output.answer.size() + count > ANSWER_BYTES_MAX;
            if (!output.tooLong) {
              output.answer.write(buffer, 0, count);
            }
          }
        }
        if (!isAnswer) {
          OutputStream target = standard ? out : err;
          synchronized (target) {
            target.write(buffer, 0, count);
            target.flush();
          }
        }
      }
    } catch (IOException closed) {
      return;
    }
  }

  /**
   * Ends the command and its child processes if they are still running. It uses their handles,
   * because {@link Process#destroy} would close the streams and discard unread output.
   */
  static void end(Process process) {
    if (process.isAlive()) {
      List<ProcessHandle> children = process.descendants().toList();
      process.toHandle().destroy();
      children.forEach(ProcessHandle::destroy);
      boolean interrupted = Thread.interrupted();
      try {
        if (!process.waitFor(TERMINATION_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
          process.toHandle().destroyForcibly();
        }
      } catch (InterruptedException e) {
        process.toHandle().destroyForcibly();
        interrupted = true;
      }
      children.forEach(ProcessHandle::destroyForcibly);
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  static void close(AutoCloseable stream) {
    try {
      stream.close();
    } catch (Exception alreadyClosed) {
      return;
    }
  }
}
