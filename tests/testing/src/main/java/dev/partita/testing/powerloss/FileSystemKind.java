package dev.partita.testing.powerloss;

/**
 * What a file system guarantees about changed names when their directory was not forced to disk.
 */
public enum FileSystemKind {
  /**
   * Like ext4, XFS and Btrfs: changes of names reach the disk in order, and forcing a file also
   * forces its name.
   */
  JOURNALING,
  /**
   * The minimum that POSIX guarantees: any change of names may be lost. If it is kept, earlier
   * changes of the same names are kept too.
   */
  POSIX
}
