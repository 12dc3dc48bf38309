package dev.partita.migrate.verify;

import java.util.Locale;

/** The result of a verification, from best to worst. */
public enum Verdict {
  /** Every key was seen with the same item on both sides. */
  IDENTICAL(0),
  /** Only keys with changes on their way differ. */
  LAGGING(3),
  /** The replay did not catch up, so a key may have diverged unnoticed. Reported as lagging. */
  BEHIND(3),
  /** A key differs although all its changes were applied. */
  DIVERGED(4);

  private final int exitCode;

  Verdict(int exitCode) {
    this.exitCode = exitCode;
  }

  /** The exit code of {@code verify}. */
  public int exitCode() {
    return exitCode;
  }

  /** The worse of two. */
  public Verdict and(Verdict other) {
    return compareTo(other) < 0 ? other : this;
  }

  /** The word for it in reports. */
  public String text() {
    return (this == BEHIND ? LAGGING : this).name().toLowerCase(Locale.ROOT);
  }
}
