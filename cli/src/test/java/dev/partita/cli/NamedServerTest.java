package dev.partita.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands say which server they have found. */
class NamedServerTest extends CommandFixture {
  NamedServerTest() throws IOException {}

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sql -c SELECT",
        "export none @/items",
        "triggers --table none cat",
        "accounts drop 111111111111",
        "regions verify none",
        "regions remove eu-west-1"
      })
  void onStandardError(String line) {
    assertHas("s " + address + "\n", run(1, line));
  }

  @Test
  void theHealthCheckUsesTheProfile() throws IOException {
    Path config = directory.resolve("config");
    Files.writeString(config, "[profile staging]\nendpoint_url = " + address + "\n");
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    new HealthCommand(
            Map.of("AWS_CONFIG_FILE", config.toString(), "AWS_PROFILE", "staging"), out, out)
        .run(List.of());
    assertHas("healthy " + address, text.toString());
  }
}
