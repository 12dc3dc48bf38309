package dev.partita.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.partita.server.dax.DaxSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DaxOptionsTest {
  private static DaxSettings read(String words) throws ConfigurationException {
    return new ConfigurationReader(
            StartArguments.parse(List.of(words.split(" "))).settings(),
            Map.of("PARTITA_DAX_PORT", "tcp://127.0.0.1:8111"), // as Kubernetes sets it
            Optional.empty(),
            Duration.ZERO)
        .read()
        .dax();
  }

  private static List<String> errors(String words) {
    return assertThrows(ConfigurationException.class, () -> read(words)).errors();
  }

  @Test
  void optionsBecomeSettings() throws ConfigurationException {
    Duration five = Duration.ofMinutes(5);
    assertNull(read("--in-memory"));
    assertEquals(new DaxSettings(8111, null, five, five, null, null), read("--dax"));
    assertEquals(
        new DaxSettings(9111, null, five, five, Path.of("c"), Path.of("k")),
        read("--dax --dax-certificate c --dax-key k"));
    assertEquals(
        new DaxSettings(1, "localhost:2", Duration.ofSeconds(3), Duration.ZERO, null, null),
        read("--dax --dax-port 1 --dax-advertise localhost:2 --dax-item-ttl 3 --dax-query-ttl 0"));
  }

  @Test
  void wrongOptionsAreReported() {
    assertEquals(List.of("--dax-port needs --dax"), errors("--dax-port 1"));
    assertEquals(
        List.of("dax-certificate and dax-key must be set together"), errors("--dax --dax-key k"));
    assertEquals(
        List.of("the advertised DAX address must be HOST or HOST:PORT: a:b"),
        errors("--dax --dax-advertise a:b"));
  }
}
