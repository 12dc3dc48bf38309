package dev.partita.server.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.jspecify.annotations.Nullable;

/**
 * The documentation in the jar. The paths are the same as in the repository, so that links work in
 * both places.
 */
final class Documents {
  static final String README = "/README.md";
  static final String START = "/docs/use/start.md";

  /** The documents for newcomers, in reading order. */
  static final List<String> SHOWN =
      List.of(
          README,
          START,
          "/docs/use/console.md",
          "/docs/use/testing.md",
          "/docs/use/capacity.md",
          "/docs/use/cloudwatch.md",
          "/docs/use/triggers.md",
          "/docs/use/dax.md",
          "/docs/use/global-tables.md",
          "/docs/use/iam.md",
          "/docs/operate/deploy.md",
          "/docs/operate/checklist.md",
          "/docs/operate/upgrade.md",
          "/docs/operate/security.md",
          "/docs/operate/cluster.md",
          "/docs/operate/monitoring.md",
          "/docs/operate/recovery.md",
          "/docs/operate/troubleshooting.md",
          "/docs/reference/configuration.md",
          "/docs/reference/commands.md",
          "/docs/reference/compatibility.md",
          "/docs/reference/limits.md",
          "/docs/reference/durability.md",
          "/docs/reference/benchmarks.md",
          "/docs/reference/glossary.md",
          "/docs/internals/architecture.md",
          "/CHANGELOG.md");

  private static final Pattern PATH =
      Pattern.compile("/(?:[A-Z]+|docs/[a-z]+/(?:adr/)?[A-Za-z0-9-]+)\\.md");
  private static final Pattern TITLE = Pattern.compile("(?m)^# (.+)$");
  private static final List<Extension> EXTENSIONS =
      List.of(TablesExtension.create(), HeadingAnchorExtension.create());

  private final Parser parser = Parser.builder().extensions(EXTENSIONS).build();

  /** The text of a document; null if there is none at this path. */
  @Nullable String find(String path) {
    if (!PATH.matcher(path).matches()) {
      return null;
    }
    try (InputStream in = Documents.class.getResourceAsStream(path.substring(1))) {
      return in == null ? null : new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The first heading. */
  static String title(String document) {
    Matcher title = TITLE.matcher(document);
    return title.find() ? title.group(1) : "Partita";
  }

  /** The text under a second-level heading, up to the next one; empty if there is none. */
  static String section(String document, String heading) {
    Matcher section =
        Pattern.compile("(?ms)^## " + Pattern.quote(heading) + "$(.*?)(?=^## |\\z)")
            .matcher(document);
    return section.find() ? section.group(1) : "";
  }

  /**
   * Renders a document, or part of one, from {@code path}. Links to files that exist only in the
   * repository, such as sources, become plain text. Images are not in the jar and are hidden.
   */
  String html(String markdown, String path) {
    URI base = URI.create(path);
    return HtmlRenderer.builder()
        .extensions(EXTENSIONS)
        .sanitizeUrls(true)
        .attributeProviderFactory(_ ->
            (node, _, attributes) -> {
              if (node instanceof Link link && !hasTarget(base, link.getDestination())) {
                attributes.remove("href");
              } else if (node instanceof Link link && !link.getDestination().contains(":")) {
                // The start page shows a section under another path.
                attributes.put("href", base.resolve(link.getDestination()).toString());
              } else if (node instanceof Image) {
                attributes.remove("src");
                attributes.put("hidden", "");
              }
            })
        .build()
        .render(parser.parse(markdown));
  }

  private boolean hasTarget(URI base, String destination) {
    try {
      URI target = base.resolve(destination);
      return target.isAbsolute() || target.equals(base) || find(target.getPath()) != null;
    } catch (IllegalArgumentException notAnAddress) {
      return false;
    }
  }
}
