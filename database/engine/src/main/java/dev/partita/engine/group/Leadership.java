package dev.partita.engine.group;

/** One period in which a replica leads its group. Work that is started for it ends with it. */
public final class Leadership {
  private final long term;
  private volatile boolean over;

  Leadership(long term) {
    this.term = term;
  }

  /** Greater than that of every leadership of the group before; 0 if there was none here. */
  public long term() {
    return term;
  }

  /** Whether it is over, which is final: the next leadership is another object. Any thread. */
  public boolean isOver() {
    return over;
  }

  void end() {
    over = true;
  }
}
