package dev.partita.tidy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the files that the last release has already checked. */
final class ReleasedFiles {
  private ReleasedFiles() {}

  /**
   * The files that equal those of the last release, or of the variable {@code CHECKED_COMMIT}.
   * Empty if the formatter's version differs, the history is missing, or the variable {@code
   * CHECK_ALL} is {@code true}.
   */
  static Set<Path> withKnownFormat() throws IOException, InterruptedException {
    Path root = SourceTree.root();
    String release =
        System.getenv()
            .getOrDefault(
                "CHECKED_COMMIT", SourceTree.read(root.resolve(".ci/last-release")).strip());
    Optional<List<String>> released = git("ls-tree", "-r", "--name-only", release);
    Optional<List<String>> changed = git("diff", "--no-renames", "--name-only", release, "--");
    if ("true".equals(System.getenv("CHECK_ALL"))
        || released.isEmpty()
        || changed.isEmpty()
        || git("diff", "--exit-code", "-Ggoogle-java-format", release, "--", "pom.xml").isEmpty()) {
      return Set.of();
    }
    Set<Path> files = new HashSet<>();
    released.get().forEach(name -> files.add(root.resolve(name)));
    changed.get().forEach(name -> files.remove(root.resolve(name)));
    return files;
  }

  /** The lines that git prints; empty if its exit code is not 0. */
  private static Optional<List<String>> git(String... arguments)
      throws IOException, InterruptedException {
    Process git =
        new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
            .directory(SourceTree.root().toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    List<String> lines = git.inputReader().lines().toList();
    return git.waitFor() == 0 ? Optional.of(lines) : Optional.empty();
  }
}
