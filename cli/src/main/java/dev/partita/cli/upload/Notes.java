package dev.partita.cli.upload;

import dev.partita.client.JsonTree;
import java.util.ArrayList;
import java.util.List;

/** A limited list of remarks for the user. */
final class Notes {
  private static final int LISTED_MAX = 100;
  private static final int CHARS_MAX = 1_000;

  private final List<String> listed = new ArrayList<>();
  private long count;

  void add(String text) {
    if (++count <= LISTED_MAX) {
      listed.add(shortened(text));
    }
  }

  static String shortened(String text) {
    return text.length() <= CHARS_MAX ? text : text.substring(0, CHARS_MAX) + "...";
  }

  /** Also counts those that are not listed. */
  long count() {
    return count;
  }

  String json() {
    List<String> all = new ArrayList<>(listed);
    if (count > LISTED_MAX) {
      all.add("and " + (count - LISTED_MAX) + " more");
    }
    return new JsonTree(all).json();
  }

  @Override
  public String toString() {
    return String.join("; ", listed);
  }
}
