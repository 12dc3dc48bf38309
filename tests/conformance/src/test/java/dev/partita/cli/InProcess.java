package dev.partita.cli;

import java.io.PrintWriter;
import java.io.Writer;
import java.util.Map;

/** Runs a client command in this JVM. It is in this package because the entry point is private. */
public final class InProcess {
  private InProcess() {}

  /** Returns the exit code; both output streams go to {@code output}. */
  public static int run(Map<String, String> environment, Writer output, String... words) {
    PrintWriter writer = new PrintWriter(output, true);
    try {
      return new PartitaCommand(RunningServer.STARTER, environment, _ -> {})
          .run(words, writer, writer);
    } finally {
      writer.flush();
    }
  }
}
