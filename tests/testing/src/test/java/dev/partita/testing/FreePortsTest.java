package dev.partita.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FreePortsTest {
  private static final int RANGES = 40;
  private static final int PORTS = 50;

  /** Prints ports on which it never listens, and stays until its input ends. */
  public static void main(String[] arguments) throws IOException {
    System.out.println(take().stream().map(String::valueOf).collect(Collectors.joining(" ")));
    System.in.transferTo(OutputStream.nullOutputStream());
  }

  private static List<Integer> take() {
    return IntStream.range(0, RANGES)
        .map(_ -> FreePorts.first(PORTS))
        .flatMap(first -> IntStream.range(first, first + PORTS))
        .boxed()
        .toList();
  }

  @Test
  void noPortIsGivenTwiceThoughNobodyListens() throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process other =
        new ProcessBuilder(
                java, "-cp", System.getProperty("java.class.path"), FreePortsTest.class.getName())
            .start();
    try {
      List<Integer> ports = new ArrayList<>(take());
      Stream.of(other.inputReader(UTF_8).readLine().split(" "))
          .forEach(port -> ports.add(Integer.valueOf(port)));
      assertEquals(2 * RANGES * PORTS, Set.copyOf(ports).size());
    } finally {
      other.destroyForcibly();
    }
  }
}
