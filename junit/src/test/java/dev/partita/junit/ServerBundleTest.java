package dev.partita.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerBundleTest {
  @Test
  void deletesOnlyItsOwnOldDirectories(@TempDir Path cache) throws IOException {
    Path used = create(cache.resolve("server-0123456789abcdef-linux-x86_64"), 30);
    Path recent = create(cache.resolve("server-1123456789abcdef-linux-x86_64"), 6);
    Path foreign = create(cache.resolve("server-logs"), 30);
    create(cache.resolve("server-2123456789abcdef-macos-aarch_64"), 8);
    create(cache.resolve("server-2123456789abcdef-linux-x86_64-4711"), 8);

    ServerBundle.deleteUnused(cache, used);

    try (Stream<Path> left = Files.list(cache)) {
      assertEquals(Set.of(used, recent, foreign), left.collect(Collectors.toSet()));
    }
  }

  private static Path create(Path directory, int ageDays) throws IOException {
    Files.writeString(Files.createDirectory(directory).resolve("file"), "content");
    Instant modified = Instant.now().minus(Duration.ofDays(ageDays));
    return Files.setLastModifiedTime(directory, FileTime.from(modified));
  }
}
