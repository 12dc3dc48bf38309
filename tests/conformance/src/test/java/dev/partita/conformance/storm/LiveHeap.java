package dev.partita.conformance.storm;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The reachable objects of a server, after a full collection.
 *
 * @param largestClasses the first lines of the JDK's class histogram
 */
public record LiveHeap(long bytes, String largestClasses) {
  private static final int LINES = Integer.getInteger("partita.heap.classes", 25);

  public static LiveHeap of(ServerProcess server) throws IOException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    Process process =
        new ProcessBuilder(
                jcmd,
                "-J-Dsun.tools.attach.attachTimeout=300000",
                Long.toString(server.pid()),
                "GC.class_histogram")
            .redirectErrorStream(true)
            .start();
    List<String> lines = process.inputReader().lines().toList();
    String total = lines.getLast();
    assertTrue(total.startsWith("Total"), () -> lines + " of " + server.output());
    return new LiveHeap(
        Long.parseLong(total.substring(total.lastIndexOf(' ') + 1)),
        String.join("\n", lines.subList(1, LINES)));
  }
}
