package dev.partita.server.page;

import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The lists of links around a page of the manual. */
final class Navigation {
  private static final Pattern ROW = Pattern.compile("(?m)^\\| ([^|\\n]+) \\|.*$");
  private static final Pattern LINK =
      Pattern.compile("\\[([^]]+)]\\(([\\w/-]+\\.md)(#[\\w-]+)?\\)");

  private Navigation() {}

  /** The pages, in the groups of the README's table. The group of {@code path} is open. */
  static String pages(Documents documents, String path) {
    String readme = Objects.requireNonNullElse(documents.find(Documents.README), "");
    Html html = new Html();
    for (MatchResult row :
        ROW.matcher(Documents.section(readme, Documents.CONTENTS)).results().toList()) {
      List<MatchResult> links = LINK.matcher(row.group()).results().toList();
      if (links.isEmpty()) {
        continue;
      }
      boolean isOpen = links.stream().anyMatch(link -> path.equals("/" + link.group(2)));
      html.markup(isOpen ? "<details open><summary>" : "<details><summary>")
          .text(label(LINK.matcher(row.group(1)).replaceAll("$1")))
          .markup("</summary>");
      for (MatchResult link : links) {
        String address = "/" + link.group(2) + Objects.toString(link.group(3), "");
        html.markup("<a href=\"")
            .text(address)
            .markup(address.equals(path) ? "\" aria-current=\"page\">" : "\">")
            .text(label(link.group(1)))
            .markup("</a>");
      }
      html.markup("</details>\n");
    }
    return html.toString();
  }

  private static String label(String markdown) {
    return (Character.toUpperCase(markdown.charAt(0)) + markdown.substring(1)).replace("`", "");
  }

  /** The headings of a page; empty if it has too few for a list. */
  static String contents(Documents documents, String path) {
    List<Documents.Section> sections =
        documents.sections(path).stream()
            .filter(each -> each.level() == 2 || each.level() == 3)
            .toList();
    if (sections.size() < 2) {
      return "";
    }
    Html html =
        new Html()
            .markup(
                "<nav class=\"contents\" aria-label=\"Contents\"><strong>On this page</strong>");
    for (Documents.Section section : sections) {
      html.markup(section.level() == 2 ? "<a href=\"" : "<a class=\"minor\" href=\"")
          .text(section.address())
          .markup("\">")
          .text(section.heading())
          .markup("</a>");
    }
    return html.markup("</nav>").toString();
  }
}
