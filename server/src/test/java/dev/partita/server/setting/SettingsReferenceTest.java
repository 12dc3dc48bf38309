package dev.partita.server.setting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Generates the tables of settings in the reference, and checks that the page has them. */
class SettingsReferenceTest {
  private static final Path PAGE = Path.of("../docs/reference/configuration.md");
  private static final String HEADER = "| setting | default | meaning |\n|---|---|---|\n";
  private static final Pattern TABLE = Pattern.compile(Pattern.quote(HEADER) + "(?:\\|.*\n)*");

  @Test
  void thePageHasTheGeneratedTables() throws IOException {
    List<Setting<?>> cluster = ClusterSettings.all();
    List<Setting<?>> others = Settings.all().stream().filter(s -> !cluster.contains(s)).toList();
    Matcher tables = TABLE.matcher(Files.readString(PAGE));
    StringBuilder generated = new StringBuilder();
    for (List<Setting<?>> settings : List.of(others, cluster)) {
      assertTrue(tables.find(), PAGE + " needs two tables that begin with\n" + HEADER);
      tables.appendReplacement(generated, Matcher.quoteReplacement(table(settings)));
    }
    tables.appendTail(generated);
    if (Boolean.getBoolean("partita.update-docs")) {
      Files.writeString(PAGE, generated);
    }
    assertTrue(
        Files.readString(PAGE).contentEquals(generated),
        "docs/reference/configuration.md differs from Settings and ClusterSettings. Make changes"
            + " there, then regenerate the page: mvn verify -pl server -am"
            + " -Dtest=SettingsReferenceTest"
            + " -Dpartita.update-docs=true");
  }

  @Test
  void onlyClusterSettingsHaveNoOptionAsThePageSays() {
    assertEquals(
        ClusterSettings.all(),
        Settings.all().stream().filter(setting -> setting.optionNames().isEmpty()).toList());
  }

  private static String table(List<Setting<?>> settings) {
    StringBuilder table = new StringBuilder(HEADER);
    for (Setting<?> setting : settings) {
      String byDefault = setting.defaultText().isEmpty() ? "" : "`" + setting.defaultText() + "` ";
      String meaning = setting.reference().replace("|", "\\|");
      table.append("| `%s` | %s| %s |\n".formatted(setting.fileKey(), byDefault, meaning));
    }
    return table.toString();
  }
}
