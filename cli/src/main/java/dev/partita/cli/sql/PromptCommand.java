package dev.partita.cli.sql;

import dev.partita.cli.text.Printable;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;

/** The commands of the prompt besides statements. Their names are those of PostgreSQL's psql. */
final class PromptCommand {
  private static final List<String> ENDS = List.of("\\q", "exit", "quit");

  private PromptCommand() {}

  /** Whether a line is such a command, which needs no semicolon. */
  static boolean isOne(String line) {
    String word = word(line);
    return word.startsWith("\\") || word.equals("help") || ENDS.contains(word);
  }

  /** Whether the line ends the program. */
  static boolean isEnd(String line) {
    return ENDS.contains(word(line));
  }

  private static String word(String line) {
    return line.strip().replaceFirst(";$", "").strip();
  }

  static void run(String line, TableNames names, PrintWriter out) throws IOException {
    String[] words = word(line).split("\\s+", 2);
    if (!words[0].equals("\\d")) {
      out.println("A PartiQL statement, ended by a semicolon, on one line or several; or");
      out.println("  \\d          lists the tables");
      out.println("  \\d TABLE    shows its keys and indexes");
      out.println("  \\q          ends, as Ctrl-D does");
      out.println(
          "Tab completes names. Strings stand in 'single', odd names in \"double\" quotes.");
    } else if (words.length == 1) {
      names.tables().forEach(out::println);
    } else {
      String table = words[1].replace("\"", "");
      List<String> description = names.description(table);
      (description.isEmpty() ? List.of("there is no table " + table) : description)
          .forEach(row -> out.println(Printable.line(row)));
    }
  }
}
