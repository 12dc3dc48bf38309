package dev.partita.cli.licenses;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/**
 * A jar in the local Maven repository.
 *
 * @param licenses the names in its POM, or else in the nearest parent that has any
 * @param texts the licences and notices in the jar, by path
 */
record Library(
    String group,
    String artifact,
    String version,
    List<String> licenses,
    Map<String, String> texts) {
  private static final Pattern LEGAL_TEXT =
      Pattern.compile("(?i).*(licen[sc]e|notice|copying)[^/]*");

  /** The library's own licence, as opposed to that of code which it contains. */
  private static final Pattern OWN_LICENSE =
      Pattern.compile("(?i)(.*/)?(licen[sc]e|copying)(\\.txt|\\.md)?");

  private static final Pattern APACHE = Pattern.compile("(?i).*apache.*2(\\.0)?");

  static Library read(Path jar) throws IOException {
    Path folder = up(jar, 1);
    String version = folder.getFileName().toString();
    String artifact = up(folder, 1).getFileName().toString();
    Element pom = parse(folder.resolve(artifact + "-" + version + ".pom"));
    String group =
        text(pom, "groupId").isEmpty() ? text(pom, "parent", "groupId") : text(pom, "groupId");
    Path repository = up(folder, 2 + group.split("\\.", -1).length);
    return new Library(group, artifact, version, licenses(pom, repository), texts(jar));
  }

  String name() {
    return group + ":" + artifact + ":" + version;
  }

  boolean hasOwnLicenseText() {
    return texts.keySet().stream().anyMatch(OWN_LICENSE.asMatchPredicate());
  }

  boolean isApache() {
    return licenses.stream().anyMatch(APACHE.asMatchPredicate());
  }

  private static Path up(Path path, int levels) {
    return levels == 0 ? path : up(Objects.requireNonNull(path.getParent()), levels - 1);
  }

  private static List<String> licenses(Element pom, Path repository) throws IOException {
    List<String> names =
        select(pom, "licenses", "license", "name")
            .map(name -> name.getTextContent().strip())
            .toList();
    String artifact = text(pom, "parent", "artifactId");
    if (!names.isEmpty() || artifact.isEmpty()) {
      return names;
    }
    String version = text(pom, "parent", "version");
    String group = text(pom, "parent", "groupId").replace('.', '/');
    Path parent = repository.resolve(group, artifact, version, artifact + "-" + version + ".pom");
    return licenses(parse(parent), repository);
  }

  private static Map<String, String> texts(Path jar) throws IOException {
    Map<String, String> texts = new TreeMap<>();
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (!entry.getName().endsWith(".class") && LEGAL_TEXT.matcher(entry.getName()).matches()) {
          try (InputStream in = zip.getInputStream(entry)) {
            texts.put(entry.getName(), new String(in.readAllBytes(), UTF_8));
          }
        }
      }
    }
    texts.values().removeIf(String::isBlank);
    return texts;
  }

  private static Element parse(Path pom) throws IOException {
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      return factory.newDocumentBuilder().parse(pom.toFile()).getDocumentElement();
    } catch (ParserConfigurationException | SAXException failed) {
      throw new IOException("failed to read " + pom, failed);
    }
  }

  private static String text(Node root, String... path) {
    return select(root, path).map(node -> node.getTextContent().strip()).findFirst().orElse("");
  }

  private static Stream<Node> select(Node root, String... path) {
    List<Node> found = List.of(root);
    for (String name : path) {
      List<Node> children = new ArrayList<>();
      for (Node parent : found) {
        for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
          if (child.getNodeName().equals(name)) {
            children.add(child);
          }
        }
      }
      found = children;
    }
    return found.stream();
  }
}
