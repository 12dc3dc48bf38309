package dev.partita.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaLocatorTest {
  @TempDir Path user;

  @Test
  void findsANewerJavaThanTheOneThatRunsTheTests() throws IOException {
    install(".jdks/a", "1.8.0_402");
    Path newer = install(".jdks/b/Contents/Home", "25-ea");
    assertEquals(newer.resolve("bin/java"), locator(Map.of()).find());
  }

  @Test
  void refusesANamedJavaThatIsTooOld() throws IOException {
    install(".jdks/b", "25.0.1");
    JavaLocator locator = locator(Map.of("PARTITA_JAVA_HOME", install("old", "21").toString()));
    String message = assertThrows(IOException.class, locator::find).getMessage();
    assertTrue(message.contains("old is not Java 25") && message.contains("PARTITA_JAVA_HOME"));
  }

  private JavaLocator locator(Map<String, String> environment) throws IOException {
    Properties properties = new Properties();
    properties.setProperty("user.home", user.toString());
    properties.setProperty("java.home", install("running", "17.0.9").toString());
    return new JavaLocator(environment, properties);
  }

  private Path install(String name, String version) throws IOException {
    Path home = user.resolve(name);
    Path java = Files.createFile(Files.createDirectories(home.resolve("bin")).resolve("java"));
    assertTrue(java.toFile().setExecutable(true));
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    return home;
  }
}
