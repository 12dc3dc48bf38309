package dev.partita.storage;

import dev.partita.base.Formats;
import dev.partita.base.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The VERSION file of a data directory.
 *
 * @param writer the version of Partita that wrote the file; format 1 does not name it
 * @param switchingGroups groups with lower ids must switch to their next generation, if they still
 *     have one, before the directory is used. Builds that cannot do that reject the file's form
 */
record VersionFile(int format, @Nullable String writer, int switchingGroups) {
  static final String NAME = "VERSION";

  private static final Pattern LINE =
      Pattern.compile(
          "partita-data-directory format=(\\d{1,9})(?: version=(\\S+))?(?: switching=(\\d{1,9}))?");

  /** What a new directory may contain: our own files, and those of git and file managers. */
  private static final Set<String> IGNORED =
      Set.of(
          DirectoryLock.FILE_NAME,
          NAME + ".new",
          "lost+found",
          ".gitkeep",
          ".keep",
          ".gitignore",
          ".DS_Store",
          "Thumbs.db",
          "desktop.ini");

  private static final String MIGRATION_ADVICE =
      ". If it is DynamoDB Local's, start Partita on an empty directory and copy the tables with"
          + " partita export and partita import";

  static void write(Path directory, int format, int switchingGroups) throws IOException {
    String line = "partita-data-directory format=" + format + " version=" + Version.text();
    ChecksummedFile.write(
        directory.resolve(NAME),
        switchingGroups == 0 ? line : line + " switching=" + switchingGroups);
  }

  static VersionFile read(Path directory) throws IOException {
    Matcher line = LINE.matcher(ChecksummedFile.read(directory.resolve(NAME)));
    if (!line.matches()) {
      throw new DataDirectoryException(
          "directory " + directory + " has a VERSION of unknown form", null);
    }
    return new VersionFile(
        Integer.parseInt(line.group(1)),
        line.group(2),
        line.group(3) == null ? 0 : Integer.parseInt(line.group(3)));
  }

  /** Reads the file, which must name one of {@code formats}; creates it in an empty directory. */
  static VersionFile checkOrCreate(Path directory, Formats formats) throws IOException {
    if (!Files.exists(directory.resolve(NAME))) {
      for (String name : Directories.names(directory)) {
        if (!IGNORED.contains(name)) {
          throw new DataDirectoryException(
              "directory %s holds %s but no VERSION: not a data directory%s"
                  .formatted(directory, name, name.endsWith(".db") ? MIGRATION_ADVICE : ""),
              null);
        }
      }
      write(directory, formats.oldest(), 0);
    }
    VersionFile file = read(directory);
    if (file.format > formats.newest()) {
      String newer = file.writer == null ? "a newer one" : "Partita " + file.writer;
      throw new DataDirectoryException(
          "directory %s has format %d, and this version reads %d: use %s"
              .formatted(directory, file.format, formats.newest(), newer),
          null);
    }
    if (file.format < formats.oldest()) {
      throw new DataDirectoryException(
          "directory %s has format %d: run 'partita start' on it to migrate it"
              .formatted(directory, file.format),
          null);
    }
    return file;
  }
}
