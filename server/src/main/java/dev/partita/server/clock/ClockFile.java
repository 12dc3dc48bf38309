package dev.partita.server.clock;

import dev.partita.base.time.ClockRecord;
import dev.partita.storage.ChecksummedFile;
import dev.partita.storage.DamagedFileException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file {@code CLOCK} of a data directory. Its loss or failure never stops the server. */
final class ClockFile {
  private static final Logger LOGGER = LoggerFactory.getLogger(ClockFile.class);
  private static final Pattern LINE =
      Pattern.compile(
          "partita-clock version=1 time=(-?\\d{1,16}) boot=(-?\\d{1,16}) step=(-?\\d{1,16})"
              + " ignored=(\\d{1,16})");

  private final Path file;
  private boolean isFailing;

  ClockFile(Path directory) {
    this.file = directory.resolve("CLOCK");
  }

  /** Null if there is no file; {@link ClockRecord#LOST} if it cannot be read. */
  @Nullable ClockRecord read() {
    try {
      Matcher line = LINE.matcher(ChecksummedFile.read(file));
      if (line.matches()) {
        return new ClockRecord(
            Long.parseLong(line.group(1)),
            Long.parseLong(line.group(2)),
            Long.parseLong(line.group(3)),
            Long.parseLong(line.group(4)));
      }
      LOGGER.warn("Failed to read {}: unknown format", file);
    } catch (NoSuchFileException firstStart) {
      return null;
    } catch (IOException | DamagedFileException failure) {
      LOGGER.warn("Failed to read {}: {}", file, failure.getMessage());
    }
    return ClockRecord.LOST;
  }

  /** After a failure the older record stays, which at worst pauses deletion at the next start. */
  void write(ClockRecord record) {
    try {
      ChecksummedFile.write(
          file,
          "partita-clock version=1 time="
              + record.time()
              + " boot="
              + record.boot()
              + " step="
              + record.step()
              + " ignored="
              + record.ignored());
      isFailing = false;
    } catch (IOException failure) {
      if (!isFailing) {
        LOGGER.warn("Failed to write {}: {}", file, failure.toString());
      }
      isFailing = true;
    }
  }
}
