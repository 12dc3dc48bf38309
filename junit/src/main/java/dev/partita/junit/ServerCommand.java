package dev.partita.junit;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the command line of the server process. */
final class ServerCommand {
  private ServerCommand() {}

  static List<String> create() throws IOException {
    return of("dev.partita.cli.SupervisedServer");
  }

  /** The command {@code partita} of the same build. */
  static List<String> cli() throws IOException {
    return of("dev.partita.cli.PartitaCommand");
  }

  private static List<String> of(String mainClass) throws IOException {
    Path home = Path.of(System.getProperty("user.home"));
    Path cache =
        Path.of(System.getProperty("partita.cache", home.resolve(".cache/partita").toString()));
    JavaLocator locator = new JavaLocator(System.getenv(), System.getProperties());
    Path java =
        locator.named().isEmpty() && ServerBundle.hasJava()
            ? ServerBundle.unpackJava(cache)
            : locator.find();
    List<String> command =
        new ArrayList<>(
            List.of(
                java.toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow"));
    String classPath = System.getProperty("partita.server.classpath");
    if (classPath == null) {
      Path lib = ServerBundle.unpack(cache).resolve("lib");
      Path natives = lib.resolve("native").resolve(ServerBundle.platform());
      command.add("-Djava.library.path=" + natives);
      classPath = lib + File.separator + "*";
    }
    command.addAll(List.of("-cp", classPath, mainClass));
    return command;
  }
}
