package dev.partita.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.cli.options.Surroundings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Checks the manual against the command-line parser, without running anything. */
class ManualTest {
  private static final Path DOCS = Path.of("..", "docs");
  private static final Pattern SHELL_BLOCK = Pattern.compile("(?ms)^ *```sh.*?^ *```$");
  private static final String QUOTED = "'[^']*'|\"[^\"]*\"";
  private static final Pattern COMMAND =
      Pattern.compile("(?m)^ *(?:\\./)?partita ((?:" + QUOTED + "|[^#&|<>\n])+)");
  private static final Pattern WORD = Pattern.compile(QUOTED + "|\\S+");

  @Test
  void everyDocumentedCommandParses() throws IOException {
    StringBuilder pages = new StringBuilder();
    try (Stream<Path> files = Files.walk(DOCS)) {
      for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
        pages.append(Files.readString(page).replace("\\\n", ""));
      }
    }
    List<String> commands =
        SHELL_BLOCK
            .matcher(pages)
            .results()
            .flatMap(block -> COMMAND.matcher(block.group()).results())
            .map(command -> command.group(1))
            .toList();
    assertTrue(commands.size() > 50, commands::toString);
    commands.forEach(command -> assertDoesNotThrow(() -> parse(command), command));
    assertThrows(CommandLine.ParameterException.class, () -> parse("cluster status --unknown"));
  }

  private static void parse(String command) throws ConfigurationException {
    List<String> words = WORD.matcher(command).results().map(MatchResult::group).toList();
    if (words.getFirst().equals("start")) {
      StartArguments.parse(words.subList(1, words.size()));
      return;
    }
    PartitaCommand program = new PartitaCommand(RunningServer.STARTER, Map.of(), Runnable::run);
    new CommandLine(program)
        .addSubcommand(
            program.commands(Surroundings.ofProcess(Map.of())).get(words.getFirst()).get())
        .setCaseInsensitiveEnumValuesAllowed(true)
        .parseArgs(words.toArray(String[]::new));
  }
}
