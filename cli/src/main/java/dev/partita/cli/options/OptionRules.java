package dev.partita.cli.options;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Refuses options that would have no effect, wherever they are in the command line. */
public final class OptionRules {
  /** The subcommands that call no server, with the options of their parent that apply to them. */
  private static final Map<String, List<String>> LOCAL_COMMANDS =
      Map.of(
          "partita admin salvage", List.of(),
          "partita iam reset-admin", List.of(),
          "partita cert show", List.of(),
          "partita cluster adopt", List.of(),
          "partita cluster start", List.of("--data"),
          "partita cluster kill", List.of("--data"),
          "partita cluster restart", List.of("--data"),
          "partita cluster add-node", List.of("--data"),
          "partita cluster stop", List.of("--data"));

  private OptionRules() {}

  /**
   * Throws {@link ParameterException} if one of these options was given.
   *
   * @param reason follows the option's name in the message, such as "requires --url"
   */
  public static void refuse(CommandLine command, String reason, String... options) {
    for (OptionSpec given : given(command)) {
      if (List.of(options).contains(given.longestName())) {
        throw new ParameterException(command, given.longestName() + " " + reason);
      }
    }
  }

  /** Checks the options that the subcommand of a parsed command line inherits. */
  public static void checkInherited(ParseResult parsed) {
    CommandLine command = parsed.asCommandLineList().getLast();
    List<String> usable = LOCAL_COMMANDS.get(command.getCommandSpec().qualifiedName());
    Set<String> seen = new HashSet<>();
    for (OptionSpec given : given(command)) {
      String name = given.longestName();
      if (given.usageHelp() || given.scopeType() != CommandLine.ScopeType.INHERIT) {
        continue;
      }
      if (usable != null && !usable.contains(name)) {
        throw new ParameterException(
            command, name + " does not apply to this command, which acts only on this machine");
      }
      // The parser notices a repetition only on the same side of a subcommand's name.
      if (!seen.add(name)) {
        throw new ParameterException(command, name + " is given twice");
      }
    }
  }

  private static List<OptionSpec> given(CommandLine command) {
    List<OptionSpec> given = new ArrayList<>();
    CommandLine root = command.getCommandSpec().root().commandLine();
    for (ParseResult level = root.getParseResult(); level != null; level = level.subcommand()) {
      given.addAll(level.matchedOptionsSet());
    }
    return given;
  }
}
