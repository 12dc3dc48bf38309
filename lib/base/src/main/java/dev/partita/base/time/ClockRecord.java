package dev.partita.base.time;

/**
 * What a node keeps of its clock across a restart. Times are milliseconds since 1970.
 *
 * @param time the time by which it deleted; with a {@code step}, less the recent steps before it
 * @param boot when the machine booted, by that time; 0 if unknown
 * @param step what the clock showed right after a forward step that was not confirmed yet; 0 if
 *     there was none
 * @param ignored with a {@code step}, how much of it timestamps did not follow yet; otherwise the
 *     sum of the recent steps that deletion has followed
 */
public record ClockRecord(long time, long boot, long step, long ignored) {
  /** Stands for a record that cannot be read: nothing explains the present time. */
  public static final ClockRecord LOST = new ClockRecord(0, 0, 0, 0);
}
