package dev.partita.cli.options;

import dev.partita.cli.text.Printable;
import java.io.Console;
import java.util.Map;

/**
 * How and where a command was called.
 *
 * @param program how the user calls this program, for example {@code ./partita}
 * @param terminalIn whether standard input is a terminal
 * @param terminalOut whether standard output is a terminal
 * @param terminalError whether standard error is a terminal
 * @param colours whether texts for a terminal may have colours
 */
public record Surroundings(
    String program,
    boolean terminalIn,
    boolean terminalOut,
    boolean terminalError,
    boolean colours) {

  /** For a call from a script, without a terminal. */
  public static final Surroundings NONE = new Surroundings("partita", false, false, false, false);

  /**
   * The surroundings of this process. The launcher passes on which streams are terminals: the JDK
   * only knows whether all of them are.
   */
  public static Surroundings ofProcess(Map<String, String> environment) {
    String terminals = System.getProperty("partita.terminals", consoleTerminals());
    String program = environment.getOrDefault("PARTITA_COMMAND", "partita");
    boolean plain =
        !environment.getOrDefault("NO_COLOR", "").isEmpty()
            || environment.getOrDefault("TERM", "dumb").equals("dumb");
    return new Surroundings(
        program, terminals.contains("0"), terminals.contains("1"), terminals.contains("2"), !plain);
  }

  @SuppressWarnings("SystemConsoleNull") // the JDK declares that it may be null
  private static String consoleTerminals() {
    Console console = System.console();

    return console != null && console.isTerminal() ? "012" : "";
  }

  /** Whether standard output is a terminal with colours. */
  public boolean hasColours() {
    return colours && terminalOut;
  }

  /** Formats a text for standard output in bold, if that is a terminal with colours. */
  public String bold(String text) {
    return hasColours() ? "\u001b[1m" + text + "\u001b[0m" : text;
  }

  /** Formats a less important text for standard output. */
  public String faint(String text) {
    return hasColours() ? "\u001b[2m" + text + "\u001b[0m" : text;
  }

  /** Formats an error for standard error, with its control characters escaped. */
  public String alarming(String text) {
    String shown = Printable.line(text);
    return colours && terminalError ? "\u001b[31m" + shown + "\u001b[0m" : shown;
  }
}
