package dev.partita.base;

/**
 * Every format there has been. One number stands for everything that Partita stores or sends, and
 * grows whenever an older version could not read what a newer one writes. {@code
 * docs/internals/formats.md} describes them and says how to add one.
 *
 * <p>Data of all formats is read. Only those from {@link #OLDEST_RUNNING} on are written.
 */
public enum Format {
  SINGLE_SERVER(1),
  CLUSTERS(2),
  RANDOM_CLUSTER_IDS(3),
  ARCHIVES(4),
  ACCESS_CONTROL(5),
  PARTITION_MOVES(6),
  ZONE_RULE(7),
  ENCRYPTED_ARCHIVES(8),
  TABLE_OWNERS(9),
  VECTOR_INDEXES(10),
  SALTED_EVENT_IDS(11),
  JOB_PARTS(12),
  IMAGE_REFERENCES(13);

  /** The oldest that is read as it is. A directory of the one before is converted first. */
  public static final Format OLDEST_READABLE = CLUSTERS;

  /** That of the last release. A cluster with an older one migrates before it serves requests. */
  public static final Format OLDEST_RUNNING = JOB_PARTS;

  /** What new databases write, and clusters after {@code partita cluster finalize}. */
  public static final Format NEWEST = values()[values().length - 1];

  private final int number;

  Format(int number) {
    this.number = number;
  }

  /** The number in files and messages. */
  public int number() {
    return number;
  }
}
