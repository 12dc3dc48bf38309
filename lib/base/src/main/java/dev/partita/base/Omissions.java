package dev.partita.base;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * The rule that a command fails if it leaves out a region, a backup, a protection or a record,
 * unless the user has accepted that.
 *
 * @param areAccepted whether the user gave {@link #OPTION}
 */
public record Omissions(boolean areAccepted) {
  /** The option of every command that can leave something out. */
  public static final String OPTION = "--accept-omissions";

  /** Prints a line for each omission, and throws if there is one that is not accepted. */
  public void check(List<String> leftOut, Consumer<String> lines) throws IOException {
    leftOut.forEach(each -> lines.accept("left out: " + each));
    if (!leftOut.isEmpty() && !areAccepted) {
      throw new IOException("the above is left out; add " + OPTION + " if that is expected");
    }
  }
}
