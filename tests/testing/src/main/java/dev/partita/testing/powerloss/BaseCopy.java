package dev.partita.testing.powerloss;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A copy of a directory that includes the inodes of its files, because the journal identifies files
 * by inode.
 */
final class BaseCopy {
  /** Contains inode and name of each entry of a directory; the directory itself is ".". */
  static final String INODE_FILE = ".inodes";

  private BaseCopy() {}

  static void copy(Path directory, Path target) throws IOException {
    Files.createDirectories(target);
    List<String> inodes = new ArrayList<>();
    inodes.add(Files.getAttribute(directory, "unix:ino") + " .");
    try (var entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        String name = entry.getFileName().toString();
        inodes.add(Files.getAttribute(entry, "unix:ino") + " " + name);
        if (Files.isDirectory(entry)) {
          copy(entry, target.resolve(name));
        } else {
          Files.copy(entry, target.resolve(name));
        }
      }
    }
    Files.write(target.resolve(INODE_FILE), inodes);
  }
}
