package dev.partita.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code java -jar partita.jar} on an old Java. */
class JarMainTest {
  @Test
  void anOldJavaIsNamedWithTheOneThatIsNeeded() {
    assertTrue(JarMain.versionError("1.8").startsWith("partita: this is Java 8; 25 or newer"));
    assertTrue(JarMain.versionError("24").startsWith("partita: this is Java 24; 25 or newer"));
    assertEquals("", JarMain.versionError("25"));
    assertEquals("", JarMain.versionError("101"));
  }

  @Test
  void theMainClassOfTheJarCompilesForJava8(@TempDir Path classes) throws IOException {
    Matcher main =
        Pattern.compile("\"Main-Class\" value=\"(.+)\"")
            .matcher(Files.readString(Path.of("pom.xml")));
    assertTrue(main.find());
    String source = "src/main/java/" + main.group(1).replace('.', '/') + ".java";
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                errors,
                errors,
                "--release=8",
                "-proc:none",
                "-d",
                classes.toString(),
                source);
    assertEquals(0, exitCode, () -> errors.toString(StandardCharsets.UTF_8));
  }
}
