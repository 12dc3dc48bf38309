package dev.partita.engine.change;

/**
 * Orders the writes of one item across the regions of a global table: the greatest version wins. A
 * delete beats a put of the same version, which is how an expiry follows the item it deletes.
 *
 * @param time the hybrid logical clock of the write in its region of origin
 * @param member that region's number in the global table, which breaks ties
 */
public record Version(long time, int member) implements Comparable<Version> {
  /** The greatest member number that can be stored. */
  public static final int MEMBER_MAX = 0xFFFF;

  /** Throws {@link IllegalArgumentException} for a value that cannot be stored. */
  public Version {
    if (time < 0 || member < 0 || member > MEMBER_MAX) {
      throw new IllegalArgumentException("invalid version: time=" + time + " member=" + member);
    }
  }

  @Override
  public int compareTo(Version other) {
    return time == other.time
        ? Integer.compare(member, other.member)
        : Long.compare(time, other.time);
  }
}
