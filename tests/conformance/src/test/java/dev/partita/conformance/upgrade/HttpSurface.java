package dev.partita.conformance.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/**
 * Lists what a server offers over HTTP, one line each: operations, routes, their JSON fields with
 * types, and metrics with types and labels. It sends the requests in {@code probes.txt}.
 */
final class HttpSurface {
  private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"");

  private final Set<String> lines = new TreeSet<>();
  private final JsonClient client;

  private HttpSurface(JsonClient client) {
    this.client = client;
  }

  /** Where the surface of a released format is listed. */
  static Path file(int format, Deployment nodes) {
    return Fixture.directory(format)
        .resolve(nodes.size() == 1 ? "surface-server.txt" : "surface-cluster.txt");
  }

  /** Lists the surface of {@code nodes}, which must be running and empty. */
  static Set<String> of(Deployment nodes) throws IOException {
    HttpSurface surface = new HttpSurface(nodes.client(0));
    new SampleData(nodes.client(0)).write();
    for (String probe : Files.readAllLines(Fixture.RESOURCES.resolve("probes.txt"))) {
      String[] words = probe.split(" ", 3);
      if (words[0].equals("operation")) {
        surface.operation(words[1]);
      } else if (!probe.isEmpty() && !probe.startsWith("#")) {
        surface.route(words[0], words[1], words.length > 2 ? words[2] : "");
      }
    }
    for (int node = 0; node < nodes.size(); node++) {
      nodes
          .client(node)
          .send("GET", "/_partita/metrics", "")
          .body()
          .lines()
          .forEach(surface::metric);
    }
    return surface.lines;
  }

  private void operation(String target) {
    String response = client.invoke(target, "{}").body();
    if (!response.contains("UnknownOperation") && !response.contains("InvalidAction")) {
      lines.add("operation " + target);
    }
  }

  private void route(String method, String path, String body) {
    AtomicReference<HttpResponse<String>> last = new AtomicReference<>();
    Patience.await(
        path + " is available",
        () -> {
          last.set(client.send(method, path, body));
          return last.get().statusCode() != 503;
        });
    HttpResponse<String> response = last.get();
    // A redirect keeps a route working, and a conflict shows that its parameters were understood.
    if (response.statusCode() < 400 || response.statusCode() == 409) {
      lines.add("route " + method + " " + path);
    }
    if (response.statusCode() == 200 && response.body().startsWith("{")) {
      fields("field " + path + " ", JsonClient.parse(response.body()));
    }
  }

  private void fields(String path, JsonNode value) {
    if (value.isArray()) {
      value.forEach(element -> fields(path + "[]", element));
    }
    value.forEachEntry((name, member) -> {
      lines.add(path + "." + name + " " + member.getNodeType());
      fields(path + "." + name, member);
    });
  }

  private void metric(String line) {
    if (line.startsWith("# TYPE ")) {
      // The _count and _sum series of a summary remain when it becomes a histogram.
      lines.add(
          line.replace("# TYPE", "metric").replaceFirst(" (summary|histogram)$", " distribution"));
    } else if (!line.startsWith("#")) {
      LABEL
          .matcher(line)
          .results()
          .forEach(label ->
              lines.add("label " + line.substring(0, line.indexOf('{')) + " " + label.group(1)));
    }
  }
}
