package dev.partita.server.page;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the sections of the manual that contain all words of a query. Thread-safe. */
final class ManualSearch {
  static final String PATH = "/docs/search";
  static final int QUERY_LENGTH_MAX = 200;
  static final int RESULTS_MAX = 30;

  private static final int EXCERPT_LENGTH = 220;
  private static final int EXCERPT_LEAD = 60;
  private static final int HEADING_SCORE = 8;
  private static final int PHRASE_SCORE = 12;
  private static final int OCCURRENCES_MAX = 4;

  /** Pages about tasks come before the reference, and that before the internals. */
  private static final int TASK_SCORE = 4;

  private final Documents documents;

  /** Read at the first search. */
  private @Nullable List<Entry> entries;

  /** A section with its title and text in lower case. */
  private record Entry(Documents.Section section, String title, String text) {
    boolean contains(String word) {
      return title.contains(word) || text.contains(word);
    }
  }

  private record Match(Documents.Section section, int score) {}

  ManualSearch(Documents documents) {
    this.documents = documents;
  }

  /** The content of the results page. */
  String html(String query) {
    Html page = new Html().markup("<h1>Search</h1>");
    if (query.isBlank() || query.length() > QUERY_LENGTH_MAX) {
      return page.markup("<p>Enter some words, in at most " + QUERY_LENGTH_MAX + " characters.</p>")
          .toString();
    }
    List<String> words = Stream.of(lower(query).strip().split("\\s+", -1)).distinct().toList();
    List<Match> matches =
        entries().stream()
            .filter(entry -> words.stream().allMatch(entry::contains))
            .map(entry -> new Match(entry.section, score(entry, words)))
            .sorted(Comparator.comparingInt(Match::score).reversed())
            .toList();
    page.markup("<p class=\"quiet\">Sections with <q>")
        .text(query)
        .markup("</q>: " + matches.size())
        .markup(matches.size() > RESULTS_MAX ? ", of which these fit best" : "")
        .markup("</p>");
    for (Match match : matches.subList(0, Math.min(matches.size(), RESULTS_MAX))) {
      page.markup("<p><a href=\"")
          .text(match.section.address())
          .markup("\">")
          .text(match.section.title())
          .markup("</a><br>")
          .text(excerpt(match.section.text(), words))
          .markup("</p>");
    }
    return page.toString();
  }

  private synchronized List<Entry> entries() {
    if (entries == null) {
      entries =
          documents.paths().stream()
              .flatMap(path -> documents.sections(path).stream())
              .map(section -> new Entry(section, lower(section.title()), lower(section.text())))
              .toList();
    }
    return entries;
  }

  private static int score(Entry entry, List<String> words) {
    String address = entry.section.address();
    int score = 0;
    if (address.startsWith("/docs/use/") || address.startsWith("/docs/operate/")) {
      score = TASK_SCORE;
    } else if (address.startsWith("/docs/internals/")) {
      score = -TASK_SCORE;
    }
    score += words.size() > 1 && entry.contains(String.join(" ", words)) ? PHRASE_SCORE : 0;
    for (String word : words) {
      score += entry.title.contains(word) ? HEADING_SCORE : 0;
      int at = entry.text.indexOf(word);
      for (int count = 0; at >= 0 && count < OCCURRENCES_MAX; count++) {
        score++;
        at = entry.text.indexOf(word, at + word.length());
      }
    }
    return score;
  }

  private static String excerpt(String text, List<String> words) {
    String phrase = String.join(" ", words);
    String word = lower(text).contains(phrase) ? phrase : words.getFirst();
    int lead = Math.min(text.length(), lower(text).indexOf(word) - EXCERPT_LEAD);
    int start = lead <= 0 ? 0 : text.lastIndexOf(' ', lead) + 1;
    int end = text.indexOf(' ', start + EXCERPT_LENGTH);
    return (start > 0 ? "… " : "")
        + (end < 0 ? text.substring(start) : text.substring(start, end) + " …");
  }

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}
