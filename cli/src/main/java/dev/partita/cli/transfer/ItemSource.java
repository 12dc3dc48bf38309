package dev.partita.cli.transfer;

import java.io.IOException;

/** The items of one file, each with its position. */
interface ItemSource {
  /** Moves to the next line or record; returns false at the end. */
  boolean advance() throws IOException;

  /** What {@link #number} counts, for messages. */
  String unit();

  /** The current position, from 1. */
  long number();

  /**
   * The current item.
   *
   * @throws IOException if it is invalid; later ones can still be read
   */
  ItemLine item() throws IOException;
}
