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
      Pattern.compile("(?ms)^ *```([^\n]*)\n(.*?)^ *```$(\n\n[^\n`][^\n]*|)");
  private static final Pattern FIRST_SENTENCE = Pattern.compile("(?:`[^`]+`|[^`.:])*+");
  private static final Pattern SPAN = Pattern.compile("`([^`]+)`");

  /** Also matches a few words before the verb, which would hide the output from the check. */
  private static final Pattern NAMES_OUTPUT = Pattern.compile("(?:\\w+,? ){0,3}[Pp]rints?\\b");

  private static final Pattern HEDGE =
      Pattern.compile(
          "(?i)\\b(usually|mostly|normally|typically|often|sometimes|probably|may|might)\\b");
  private static final Set<String> DATA =
      Set.of("text", "json", "xml", "yaml", "hcl", "properties", "ini");

  /**
   * Returns the blocks of a page that are neither data nor marked {@code manual}.
   *
   * @throws IllegalArgumentException if the page describes an output that cannot be checked
   */
  static List<Example> of(String page) {
    return BLOCK
        .matcher(page)
        .results()
        .filter(block -> !DATA.contains(block.group(1)) && !block.group(1).endsWith(" manual"))
        .map(block -> new Example(block.group(1), block.group(2), output(block.group(3).strip())))
        .toList();
  }

  private static List<String> output(String paragraph) {
    if (!NAMES_OUTPUT.matcher(paragraph).lookingAt()) {
      return List.of();
    }
    String sentence = FIRST_SENTENCE.matcher(paragraph).results().findFirst().orElseThrow().group();
    List<String> spans = SPAN.matcher(sentence).results().map(span -> span.group(1)).toList();
    String prose = SPAN.matcher(sentence).replaceAll("");
    if (!sentence.startsWith("prints ") || spans.isEmpty() || HEDGE.matcher(prose).find()) {
      throw new IllegalArgumentException(
          "write \"prints `OUTPUT`\" without a hedge, or mark the block manual: " + sentence);
    }
    return spans;
  }
}
