package dev.partita.cli.functions;

import dev.partita.client.JsonTree;
import dev.partita.triggers.TriggerException;
import dev.partita.triggers.TriggerGroup;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The protocol of {@code --control}, for test fixtures: a command on each line of the input, and a
 * line of JSON in reply. {@code docs/use/templates.md} describes the commands.
 */
final class ControlSession {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration START_MAX = Duration.ofMinutes(2);
  private static final Pattern WAIT = Pattern.compile("wait(?: ++([0-9]{1,6}(?:\\.[0-9]{1,9})?))?");
  private static final int LINE_CHARS_MAX = 100;

  private final List<TriggerGroup.Trigger> triggers;
  private final PrintWriter replies;
  private @Nullable TriggerGroup running;

  ControlSession(List<TriggerGroup.Trigger> triggers, PrintWriter replies) {
    this.triggers = triggers;
    this.replies = replies;
  }

  /** Returns when the input ends. */
  void serve(InputStream commands) throws InterruptedException {
    // Reading standard input cannot be interrupted, so another thread does it.
    BlockingQueue<Optional<String>> lines = new ArrayBlockingQueue<>(1);
    Thread reader = Thread.ofPlatform().daemon().name("control").start(() -> read(commands, lines));
    try {
      reply(true, Map.of());
      for (Optional<String> line = lines.take(); line.isPresent(); line = lines.take()) {
        try {
          execute(line.get().strip());
        } catch (TriggerException failed) {
          refuse(String.valueOf(failed.getMessage()));
        }
      }
    } finally {
      reader.interrupt();
      stop();
    }
  }

  private static void read(InputStream in, BlockingQueue<Optional<String>> lines) {
    StringBuilder line = new StringBuilder();
    try {
      for (int next = next(in); next >= 0; next = next(in)) {
        if (next == '\n') {
          lines.put(Optional.of(line.toString()));
          line.setLength(0);
        } else if (line.length() < LINE_CHARS_MAX) {
          line.append((char) next);
        }
      }
      if (!line.isEmpty()) {
        lines.put(Optional.of(line.toString()));
      }
      lines.put(Optional.empty());
    } catch (InterruptedException _) {
      // The session has ended.
    }
  }

  private static int next(InputStream in) {
    try {
      return in.read();
    } catch (IOException closed) {
      return -1;
    }
  }

  private void execute(String command) throws TriggerException, InterruptedException {
    Matcher wait = WAIT.matcher(command);
    TriggerGroup group = running;
    if (command.equals("start") || command.equals("stop")) {
      stop();
      running = command.equals("start") ? TriggerGroup.start(triggers, START_MAX) : null;
      reply(true, Map.of());
    } else if (!wait.matches()) {
      refuse("unknown command '" + command + "'; the commands are start, wait [SECONDS] and stop");
    } else if (group == null) {
      refuse("the triggers are not started");
    } else {
      String seconds = wait.group(1);
      Duration timeout = seconds == null ? TIMEOUT : Duration.parse("PT" + seconds + "S");
      reply(true, Map.of("delivered", BigDecimal.valueOf(group.awaitIdle(timeout))));
    }
  }

  private void stop() {
    if (running != null) {
      running.close();
      running = null;
    }
  }

  private void refuse(String error) {
    reply(false, Map.of("error", error));
  }

  private void reply(boolean ok, Map<String, Object> members) {
    Map<String, Object> reply = new LinkedHashMap<>(Map.of("ok", ok));
    reply.putAll(members);
    replies.println(new JsonTree(reply).json());
    replies.flush();
  }
}
