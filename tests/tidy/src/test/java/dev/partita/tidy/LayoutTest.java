package dev.partita.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/** Checks the layers of the top-level folders. */
class LayoutTest {
  /** Main code may use its own folder and the folders before it. */
  private static final List<String> LAYERS =
      List.of("lib", "api", "database", "services", "server", "tools", "cli", "junit", "tests");

  private static final String MAIN_DEPENDENCIES =
      "//dependency[groupId='dev.partita' and not(scope='test')]/artifactId";

  private final Path root = SourceTree.root();

  @Test
  void mainCodeUsesNoLaterLayer() throws Exception {
    assertEquals(List.of(), upwardDependencies(root, SourceTree.modules()));
  }

  @Test
  void onlyAMainDependencyOnALaterLayerIsReported(@TempDir Path tree) throws Exception {
    List<Path> modules =
        List.of(
            module(tree, "lib/low", "high", "compile"),
            module(tree, "lib/tested", "high", "test"),
            module(tree, "services/high", "tested", "compile"));
    assertEquals(List.of("lib/low uses services/high"), upwardDependencies(tree, modules));
  }

  private static List<String> upwardDependencies(Path tree, List<Path> modules) throws Exception {
    Map<String, Path> byArtifact = new HashMap<>();
    for (Path module : modules) {
      byArtifact.put(select(module, "/project/artifactId").getFirst(), tree.relativize(module));
    }
    List<String> upward = new ArrayList<>();
    for (Path module : modules) {
      Path user = tree.relativize(module);
      int layer = layer(user);
      for (String artifact : select(module, MAIN_DEPENDENCIES)) {
        Path used = byArtifact.get(artifact);
        if (layer(used) > layer) {
          upward.add(user + " uses " + used);
        }
      }
    }
    return upward;
  }

  private static int layer(Path module) {
    int layer = LAYERS.indexOf(module.getName(0).toString());
    assertTrue(layer >= 0, module + " is in none of " + LAYERS);
    return layer;
  }

  private static List<String> select(Path module, String expression) throws Exception {
    Document pom =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(module.resolve("pom.xml").toFile());
    NodeList nodes =
        (NodeList)
            XPathFactory.newInstance().newXPath().evaluate(expression, pom, XPathConstants.NODESET);
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < nodes.getLength(); i++) {
      texts.add(nodes.item(i).getTextContent());
    }
    return texts;
  }

  private static Path module(Path tree, String folder, String uses, String scope)
      throws IOException {
    Path module = Files.createDirectories(tree.resolve(folder));
    Files.writeString(
        module.resolve("pom.xml"),
        """
        <project><artifactId>%s</artifactId><dependencies><dependency>
          <groupId>dev.partita</groupId><artifactId>%s</artifactId><scope>%s</scope>
        </dependency></dependencies></project>
        """
            .formatted(module.getFileName(), uses, scope));
    return module;
  }
}
