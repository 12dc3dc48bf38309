package dev.partita.model;

/**
 * Finds a string in another in linear time, whatever the strings are. {@link String#contains} may
 * need a time proportional to the product of their lengths, which means minutes for 400 KB.
 */
public final class TextSearch {
  private TextSearch() {}

  /** Whether {@code part} occurs in {@code text}; the empty text occurs everywhere. */
  public static boolean contains(String text, String part) {
    if (part.isEmpty()) {
      return true;
    }
    int last = text.length() - part.length();
    long wasted = 0;
    for (int start = text.indexOf(part.charAt(0)); start >= 0 && start <= last; ) {
      int matched = matched(text, start, part);
      if (matched == part.length()) {
        return true;
      }
      wasted += matched;
      if (wasted > text.length()) {
        return containsByPrefixes(text, start, part);
      }
      start = text.indexOf(part.charAt(0), start + 1);
    }
    return false;
  }

  private static int matched(String text, int start, String part) {
    int length = 1;
    while (length < part.length() && text.charAt(start + length) == part.charAt(length)) {
      length++;
    }
    return length;
  }

  /** The algorithm of Knuth, Morris and Pratt, which reads each character of the text only once. */
  private static boolean containsByPrefixes(String text, int start, String part) {
    int[] shorter = shorterPrefixes(part);
    int matched = 0;
    for (int position = start; position < text.length(); position++) {
      while (matched > 0 && text.charAt(position) != part.charAt(matched)) {
        matched = shorter[matched - 1];
      }
      if (text.charAt(position) == part.charAt(matched)) {
        matched++;
      }
      if (matched == part.length()) {
        return true;
      }
    }
    return false;
  }

  /**
   * For each prefix of {@code part}, the length of its longest proper prefix that is also its end.
   */
  private static int[] shorterPrefixes(String part) {
    int[] shorter = new int[part.length()];
    int length = 0;
    for (int end = 1; end < part.length(); end++) {
      while (length > 0 && part.charAt(end) != part.charAt(length)) {
        length = shorter[length - 1];
      }
      if (part.charAt(end) == part.charAt(length)) {
        length++;
      }
      shorter[end] = length;
    }
    return shorter;
  }
}
