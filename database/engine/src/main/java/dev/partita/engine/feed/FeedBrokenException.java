package dev.partita.engine.feed;

import java.io.IOException;

/** A subscriber has missed changes for good. It must subscribe again under a new id. */
public final class FeedBrokenException extends IOException {
  private static final long serialVersionUID = 1;

  public FeedBrokenException(String message) {
    super(message);
  }
}
