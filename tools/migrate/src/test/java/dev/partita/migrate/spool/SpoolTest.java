package dev.partita.migrate.spool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.migrate.state.DamagedStateException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpoolTest {
  @TempDir Path directory;

  @BeforeEach
  void create() throws Exception {
    Spool.create(directory, 0);
  }

  private static Entry entry(int number, int size) {
    return new Entry(Entry.Kind.PUT, ("" + number).getBytes(UTF_8), new byte[size]);
  }

  private static List<Integer> drain(Spool spool) throws Exception {
    List<Integer> numbers = new ArrayList<>();
    for (Spool.Window window = spool.read(150); window != null; window = spool.read(150)) {
      window
          .entries()
          .forEach(entry -> numbers.add(Integer.parseInt(new String(entry.key(), UTF_8))));
      spool.markApplied(window);
    }
    return numbers;
  }

  private List<Path> segments() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".spool")).sorted().toList();
    }
  }

  @Test
  void keepsTheOrderThroughRestartsAndInterruptedAppends() throws Exception {
    Random random = new Random(1);
    List<Integer> read = new ArrayList<>();
    int next = 0;
    for (int round = 0; round < 30; round++) {
      try (Spool spool = new Spool(directory, 300)) {
        for (int count = random.nextInt(4); count > 0; count--) {
          spool.append(List.of(entry(next++, random.nextInt(200)), entry(next++, 0)), 0);
        }
        if (random.nextInt(3) == 0 || round == 29) {
          read.addAll(drain(spool));
        }
      }
      Files.write(segments().getLast(), new byte[random.nextInt(30)], StandardOpenOption.APPEND);
    }
    assertEquals(IntStream.range(0, next).boxed().toList(), read);
    assertEquals(1, segments().size());
  }

  @Test
  void everyChangedOrMissingByteIsReported() throws Exception {
    try (Spool spool = new Spool(directory, 40)) {
      for (int number = 0; number < 3; number++) {
        spool.append(List.of(entry(number, 5)), 0);
      }
    }
    Map<Path, byte[]> files = new HashMap<>();
    for (Path file :
        Stream.concat(segments().stream(), Stream.of(directory.resolve("positions.json")))
            .toList()) {
      files.put(file, Files.readAllBytes(file));
    }
    assertEquals(3, files.size());
    for (Map.Entry<Path, byte[]> file : files.entrySet()) {
      for (int index = 0; index < file.getValue().length; index++) {
        byte[] flipped = file.getValue().clone();
        flipped[index] ^= 0x11;
        for (byte[] damaged : List.of(flipped, Arrays.copyOf(file.getValue(), index))) {
          restore(files);
          Files.write(file.getKey(), damaged);
          assertDamaged(file.getKey() + " at " + index);
        }
      }
      restore(files);
      Files.delete(file.getKey());
      assertDamaged(file.getKey() + " deleted");
    }
  }

  private static void restore(Map<Path, byte[]> files) throws IOException {
    for (Map.Entry<Path, byte[]> file : files.entrySet()) {
      Files.write(file.getKey(), file.getValue());
    }
  }

  private void assertDamaged(String what) {
    assertThrows(
        DamagedStateException.class,
        () -> {
          try (Spool spool = new Spool(directory, 40)) {
            drain(spool);
          }
        },
        what);
  }
}
