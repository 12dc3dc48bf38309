package dev.partita.tidy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The links in a page and the anchors that can be linked to, as on GitHub. */
final class Markdown {
  private static final Pattern FENCE = Pattern.compile("^ {0,3}(```+|~~~+).*");
  private static final Pattern HEADING = Pattern.compile("^ {0,3}#{1,6}\\s+(.*?)\\s*#*\\s*");
  private static final Pattern CODE = Pattern.compile("(`+).+?\\1");
  private static final Pattern LINK =
      Pattern.compile("\\]\\(\\s*<?([^)\\s>]*)>?(?:\\s+\"[^\"]*\")?\\s*\\)");
  private static final Pattern DEFINITION = Pattern.compile("^ {0,3}\\[[^\\]]+\\]:\\s*(\\S+).*");
  private static final Pattern LINK_TEXT = Pattern.compile("\\[([^\\]]*)\\]\\([^)]*\\)");
  private static final Pattern NOT_IN_ANCHOR = Pattern.compile("[^\\p{L}\\p{N}_\\- ]");

  private final List<String> links = new ArrayList<>();
  private final Set<String> anchors = new LinkedHashSet<>();

  /** Parses a page. */
  Markdown(String text) {
    Map<String, Integer> uses = new HashMap<>();
    String fence = "";
    for (String line : text.lines().toList()) {
      Matcher fenced = FENCE.matcher(line);
      if (fenced.matches() && (fence.isEmpty() || fenced.group(1).startsWith(fence))) {
        fence = fence.isEmpty() ? fenced.group(1) : "";
      } else if (fence.isEmpty()) {
        Matcher heading = HEADING.matcher(line);
        if (heading.matches()) {
          String anchor = anchor(heading.group(1));
          int before = uses.merge(anchor, 1, Integer::sum) - 1;
          anchors.add(before == 0 ? anchor : anchor + "-" + before);
        }
        readLinks(CODE.matcher(line).replaceAll("code"));
      }
    }
  }

  private void readLinks(String line) {
    for (Matcher link = LINK.matcher(line); link.find(); ) {
      links.add(link.group(1));
    }
    Matcher definition = DEFINITION.matcher(line);
    if (definition.matches()) {
      links.add(definition.group(1));
    }
  }

  private static String anchor(String heading) {
    String words = LINK_TEXT.matcher(heading).replaceAll("$1").toLowerCase(Locale.ROOT);
    return NOT_IN_ANCHOR.matcher(words).replaceAll("").replace(' ', '-');
  }

  /** The targets of its links, in order, except those in code. */
  List<String> links() {
    return links;
  }

  /** The anchors that can follow {@code #}. */
  Set<String> anchors() {
    return anchors;
  }
}
