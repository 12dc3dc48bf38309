package dev.partita.cli;

import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Prints the errors in a command line without the help text, which would push them off the screen.
 */
final class WrongOptions {
  private WrongOptions() {}

  static IParameterExceptionHandler handler() {
    return (wrong, _) -> report(wrong);
  }

  private static int report(ParameterException wrong) {
    CommandLine command = wrong.getCommandLine();
    String name = command.getCommandSpec().qualifiedName();
    PrintWriter err = command.getErr();
    String message =
        wrong instanceof UnmatchedArgumentException unmatched
            ? unknown(unmatched)
            : String.valueOf(wrong.getMessage());
    err.println(name + ": " + message);
    err.println(name + " --help shows the usage");
    return CommandLine.ExitCode.USAGE;
  }

  private static String unknown(UnmatchedArgumentException unmatched) {
    String word = unmatched.getUnmatched().getFirst();
    boolean isCommand = unmatched.getCommandLine().getParent() == null;
    String kind =
        word.startsWith("-")
            ? "unknown option "
            : isCommand ? "unknown command " : "unexpected word ";
    CommandSpec known = unmatched.getCommandLine().getCommandSpec();
    return kind
        + word
        + Spelling.didYouMean(
            word,
            word.startsWith("-") ? known.optionsMap().keySet() : known.subcommands().keySet());
  }
}
