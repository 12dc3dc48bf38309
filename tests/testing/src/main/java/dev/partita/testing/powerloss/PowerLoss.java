package dev.partita.testing.powerloss;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Simulates power loss for a process that writes to one directory.
 *
 * <pre>{@code
 * PowerLoss powerLoss = PowerLoss.of(data, scratch);     // data may hold files already
 * ProcessBuilder server = new ProcessBuilder("java", ..., "--data", data.toString());
 * server.environment().putAll(powerLoss.environment());
 * ... run it, write to it, kill it ...
 * powerLoss.disk(target, powerLoss.eventCount(), FileSystemKind.JOURNALING, seed);
 * // start again on target
 * }</pre>
 *
 * <p>A process may also write notes to {@link #notesFile}, for example what it has acknowledged.
 * They are ordered together with its file changes, so that one run can be cut at any event.
 *
 * <p>Writes through mmap, C's stdio and io_uring are not recorded. Several processes may write one
 * after another.
 */
public final class PowerLoss {
  private final Path directory;
  private final Path library;
  private final Path journal;
  private final Path notes;
  private final Path base;

  private PowerLoss(Path directory, Path scratch) throws IOException {
    this.directory = directory;
    this.library = PreloadedLibrary.compile("powerloss", scratch);
    this.journal = scratch.resolve("journal");
    this.notes = scratch.resolve("notes");
    this.base = scratch.resolve("base");
    BaseCopy.copy(directory, base);
  }

  /**
   * Whether this machine supports it: Linux with a C compiler called {@code cc}. A test that would
   * be skipped because of this should fail if the environment contains {@code CI=true}.
   */
  public static boolean isAvailable() {
    return PreloadedLibrary.isAvailable();
  }

  /**
   * Prepares recording of {@code directory}, which must exist. Its present content counts as
   * durable.
   *
   * @param scratch an existing directory outside of it, for the library, the journal and a copy
   * @throws IOException if the library cannot be compiled or the directory cannot be copied
   */
  public static PowerLoss of(Path directory, Path scratch) throws IOException {
    return new PowerLoss(directory.toRealPath(), scratch.toRealPath());
  }

  /** The environment variables that the process under test needs. */
  public Map<String, String> environment() {
    return Map.of(
        "LD_PRELOAD", library.toString(),
        "POWERLOSS_DIRECTORY", directory.toString(),
        "POWERLOSS_JOURNAL", journal.toString(),
        "POWERLOSS_NOTES", notes.toString());
  }

  /** The file to which the process under test may write notes. */
  public Path notesFile() {
    return notes;
  }

  /** The number of recorded events so far. */
  public int eventCount() throws IOException {
    return JournalReader.read(journal).size();
  }

  /**
   * The present length of the journal in bytes. Cheap. Read it before sending a request and after
   * the acknowledgement, to know on which side of a cut each of them is.
   */
  public long journalBytes() throws IOException {
    return Files.exists(journal) ? Files.size(journal) : 0;
  }

  /**
   * The start of every event in the journal, in bytes. After a cut behind {@code n} events,
   * everything before element {@code n} is included. Compare these with {@link #journalBytes}.
   */
  public List<Long> eventPositions() throws IOException {
    return JournalReader.read(journal).stream().map(JournalEvent::position).toList();
  }

  /** The notes in the first {@code eventCount} events, one for each write to the notes file. */
  public List<String> notes(int eventCount) throws IOException {
    List<String> texts = new ArrayList<>();
    for (JournalEvent event : JournalReader.read(journal).subList(0, eventCount)) {
      if (event instanceof JournalEvent.Note note) {
        texts.add(note.text());
      }
    }
    return texts;
  }

  /**
   * Creates the directory {@code target} with a possible disk content after a power loss behind the
   * first {@code eventCount} events. The same arguments give the same content.
   */
  public void disk(Path target, int eventCount, FileSystemKind kind, long seed) throws IOException {
    disks().write(target, eventCount, kind, seed);
  }

  /** Reads the present journal once, to create very many disks from it. */
  public DiskSeries disks() throws IOException {
    return new DiskSeries(new DiskImage(directory, base), JournalReader.read(journal));
  }
}
