package dev.partita.cli.licenses;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibraryListTest {
  private static final String PARENT =
      "<parent><groupId>org.shop</groupId><artifactId>parent</artifactId>"
          + "<version>1</version></parent>";

  @TempDir private Path root;

  private static String declares(String license) {
    return "<groupId>org.shop</groupId><licenses><license><name>%s</name></license></licenses>"
        .formatted(license);
  }

  /** Each entry of the jar contains its own name. */
  private Path jar(String artifact, String pom, String... entries) throws IOException {
    Path folder = Files.createDirectories(root.resolve("org/shop", artifact, "1"));
    Files.writeString(folder.resolve(artifact + "-1.pom"), "<project>" + pom + "</project>");
    Path jar = folder.resolve(artifact + "-1.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (String entry : entries) {
        zip.putNextEntry(new ZipEntry(entry));
        zip.write(entry.getBytes(UTF_8));
      }
    }
    return jar;
  }

  private String list(String additions, Path... jars) throws IOException {
    Files.writeString(root.resolve("additions.txt"), additions);
    Files.writeString(root.resolve("BSD"), "BSD text");
    return LibraryList.of(List.of(jars), root, "Apache text");
  }

  private void assertRefused(String message, String additions, Path... jars) {
    String actual = assertThrows(IOException.class, () -> list(additions, jars)).getMessage();
    assertTrue(actual.contains(message), actual);
  }

  @Test
  void eachTextAppearsOnceWithItsLibraries() throws IOException {
    jar("parent", declares("The Apache License, Version 2.0"));
    String list =
        list(
            "",
            jar("own", declares("MIT"), "META-INF/LICENSE.txt", "META-INF/NOTICE", "License.class"),
            jar("child", PARENT, "META-INF/NOTICE"));
    assertEquals(
        """
        Libraries, and the licences that their POMs declare
        org.shop:child:1 The Apache License, Version 2.0
        org.shop:own:1 MIT
        For org.shop:child:1
        Apache text
        For org.shop:child:1
        For org.shop:own:1
        META-INF/NOTICE
        For org.shop:own:1
        META-INF/LICENSE.txt
        """,
        list.replaceAll("\n[\n=]+", "\n").replaceAll(" +", " "));
  }

  @Test
  void aLibraryWithoutItsOwnLicenseTextNeedsAnAddition() throws IOException {
    Path jar = jar("bare", declares("BSD"), "META-INF/NOTICE", "META-INF/Other-LICENSE");
    assertRefused("org.shop:bare:1 [BSD] has no licence text", "", jar);
    String list = list("org.shop | BSD | Copyright Shop", jar);
    assertTrue(list.contains("For org.shop:bare:1\n\nCopyright Shop\n\nBSD text\n"), list);
  }

  @Test
  void wrongAdditionsAreRefused() {
    assertRefused("not shipped: [org.gone]", "org.gone | BSD | Copyright");
    assertRefused("expects group | licence | copyright", "org.shop | BSD");
  }
}
