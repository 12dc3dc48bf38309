package dev.partita.base.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileModesTest {
  @TempDir private Path directory;

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  private static Path with(String mode, Path path) throws IOException {
    return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
  }

  @Test
  void aNewFileIsPrivateFromItsFirstByte() throws Exception {
    Path file = directory.resolve("items");
    Path unfinished = with("rw-r--r--", Files.createFile(directory.resolve("items.part")));
    DurableFile.write(file, _ -> assertEquals("rw-------", mode(unfinished)));
    assertEquals("rw-------", mode(file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"rw-------", "rw-r-----", "rw-rw-r--", "r--------"})
  void aReplacedFileKeepsItsMode(String mode) throws Exception {
    Path file = with(mode, Files.writeString(directory.resolve("items"), "old"));
    DurableFile.write(file, out -> out.write('n'));
    assertEquals(mode, mode(file));
    assertEquals("n", Files.readString(file));
  }

  @Test
  void aTreeIsTightenedWithoutFollowingItsLinks() throws IOException {
    Path outside = with("rw-r--r--", Files.createFile(directory.resolve("outside")));
    Path root = with("rwx------", Files.createDirectory(directory.resolve("data")));
    Path group = with("rwxr-xr-x", Files.createDirectory(root.resolve("group")));
    Path log = with("rw-rw-r--", Files.createFile(group.resolve("log")));
    Files.createSymbolicLink(group.resolve("link"), outside);
    PrivateFiles.tighten(Files.createSymbolicLink(directory.resolve("alias"), root));
    assertEquals("rwx------", mode(group));
    assertEquals("rw-------", mode(log));
    assertEquals("rw-r--r--", mode(outside));
  }
}
