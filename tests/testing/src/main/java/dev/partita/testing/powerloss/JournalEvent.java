package dev.partita.testing.powerloss;

/**
 * A change that a process made to the files of a directory. Paths are absolute.
 *
 * <p>{@code position} is the start of the event in the journal and orders the events. A file forced
 * to disk is durable up to {@code begun} of its {@link Fsync}.
 */
sealed interface JournalEvent {
  long position();

  record Create(long position, long inode, String path) implements JournalEvent {}

  record Write(long position, long inode, long offset, byte[] bytes) implements JournalEvent {}

  record Truncate(long position, long inode, long length) implements JournalEvent {}

  /** Extends the file to at least this length. */
  record Allocate(long position, long inode, long length) implements JournalEvent {}

  record Fsync(long position, long inode, long begun) implements JournalEvent {}

  record Rename(long position, String from, String to) implements JournalEvent {}

  record Unlink(long position, String path) implements JournalEvent {}

  record MakeDirectory(long position, long inode, String path) implements JournalEvent {}

  record Link(long position, String from, String to) implements JournalEvent {}

  record Note(long position, String text) implements JournalEvent {}
}
