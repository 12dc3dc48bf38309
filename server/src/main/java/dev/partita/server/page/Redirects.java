package dev.partita.server.page;

import static java.util.Map.entry;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Former addresses of documents, which bookmarks and messages of older versions still use. */
final class Redirects {
  private static final String DECISIONS = "/docs/adr/";
  private static final Map<String, String> PAGES =
      Map.ofEntries(
          entry("/docs/admin.md", "/docs/reference/commands.md"),
          entry("/docs/architecture.md", "/docs/internals/architecture.md"),
          entry("/docs/auto-scaling.md", "/docs/use/capacity.md"),
          entry("/docs/benchmarks.md", "/docs/reference/benchmarks.md"),
          entry("/docs/capacity.md", "/docs/use/capacity.md"),
          entry("/docs/cloudwatch.md", "/docs/use/cloudwatch.md"),
          entry("/docs/cluster-size.md", "/docs/internals/cluster-size.md"),
          entry("/docs/cluster.md", "/docs/operate/cluster.md"),
          entry("/docs/commands.md", "/docs/reference/commands.md"),
          entry("/docs/compatibility.md", "/docs/reference/compatibility.md"),
          entry("/docs/damage.md", "/docs/operate/recovery.md"),
          entry("/docs/durability.md", "/docs/reference/durability.md"),
          entry("/docs/file-formats.md", "/docs/internals/formats.md"),
          entry("/docs/item-format.md", "/docs/internals/formats.md"),
          entry("/docs/life-of-a-request.md", "/docs/internals/architecture.md"),
          entry("/docs/like-aws.md", "/docs/use/testing.md"),
          entry("/docs/limits.md", "/docs/reference/limits.md"),
          entry("/docs/metrics.md", "/docs/reference/metrics.md"),
          entry("/docs/operations.md", "/docs/operate/deploy.md"),
          entry("/docs/peers.md", "/docs/internals/formats.md"),
          entry("/docs/test-controls.md", "/docs/use/testing.md"),
          entry("/docs/triggers.md", "/docs/use/triggers.md"),
          entry("/docs/releasing.md", "/docs/internals/releasing.md"));

  private Redirects() {}

  /** Returns the current path for a former one, or null. The document need not exist. */
  static @Nullable String target(String path) {
    return path.startsWith(DECISIONS)
        ? "/docs/internals/adr/" + path.substring(DECISIONS.length())
        : PAGES.get(path);
  }
}
