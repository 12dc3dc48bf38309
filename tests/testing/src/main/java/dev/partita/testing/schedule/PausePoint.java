package dev.partita.testing.schedule;

/**
 * A place in the code at which a thread can be paused.
 *
 * @param owner the class, without its package
 * @param target what is locked or called there
 */
public record PausePoint(String owner, String method, int line, Kind kind, String target) {
  /** What the thread is about to do, or has just done. */
  public enum Kind {
    BEFORE_MONITOR,
    AFTER_MONITOR,
    BEFORE_LOCK,
    AFTER_LOCK,
    HAND_OFF,
    AFTER_CALL,
    BEFORE_RETURN
  }

  @Override
  public String toString() {
    return owner + "." + method + ":" + line + " " + kind + " " + target;
  }
}
