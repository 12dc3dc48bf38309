package dev.partita.conformance.manual;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A runnable code block of a page.
 *
 * @param kind the info string after the opening fence
 * @param expected what the page says it prints, in order
 */
record Example(String kind, String code, List<String> expected) {
  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^ *```([^\n]*)\n(.*?)^ *```$(\n\nprints [^\n]*|)");
  private static final Pattern SPAN_OR_STOP = Pattern.compile("`([^`]+)`|[.:]");
  private static final Set<String> DATA =
      Set.of("text", "json", "xml", "yaml", "hcl", "properties");

  /** Returns the blocks of a page that are neither data nor marked {@code manual}. */
  static List<Example> of(String page) {
    return BLOCK
        .matcher(page)
        .results()
        .filter(block -> !DATA.contains(block.group(1)) && !block.group(1).endsWith(" manual"))
        .map(block ->
            new Example(block.group(1), block.group(2), firstSentenceSpans(block.group(3))))
        .toList();
  }

  private static List<String> firstSentenceSpans(String paragraph) {
    return SPAN_OR_STOP
        .matcher(paragraph)
        .results()
        .takeWhile(token -> token.group(1) != null)
        .map(token -> token.group(1))
        .toList();
  }
}
