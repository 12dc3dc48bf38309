package dev.partita.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationFileTest {
  @TempDir private Path directory;

  private ConfigurationReader reader(String text, Charset charset) throws Exception {
    Path file = Files.writeString(directory.resolve("conf"), text, charset);
    return new ConfigurationReader(
        Map.of(), Map.of("HOME", "/home/me"), Optional.of(file), Duration.ZERO);
  }

  private ConfigurationReader reader(String text) throws Exception {
    return reader(text, StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          data="shop"                 | shop
          data: 'my # shop' # tables  | my # shop
          data=shop # the tables      | shop
          data=shop#1                 | shop#1
          data=shop \\#1              | shop #1
          data=~/shop                 | /home/me/shop
          data="~/shop"               | /home/me/shop
          data=~shop                  | ~shop
          data='db\\users'            | db\\users
          data=a\\:b\\\\c             | a:b\\c
          """)
  void valuesMeanWhatTheirWriterMeant(String line, String path) throws Exception {
    ConfigurationReader reader = reader(line);
    assertEquals(Path.of(path), reader.read().dataDirectory());
    assertEquals(List.of(), reader.warnings());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          data=.\\db\\tables | has a backslash
          data=C:\\users     | has a backslash
          data="shop         | has no closing quote
          data="my" shop     | continues after its closing quote
          data=~other/shop   | names another user's home
          """)
  void ambiguousValuesAreRefused(String line, String cause) throws Exception {
    List<String> errors = assertThrows(ConfigurationException.class, reader(line)::read).errors();
    assertEquals(1, errors.size(), errors::toString);
    assertTrue(
        errors.getFirst().contains("data: '" + line.substring(5) + "' " + cause), errors::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"shop # the tables|shop # the tables", "d\\b|db"})
  void aDirectoryWithTheLiteralNameStaysInUse(String value, String name) throws Exception {
    Path literal = Files.createDirectory(directory.resolve(name));
    Files.createFile(literal.resolve("VERSION"));
    ConfigurationReader reader = reader("data=" + directory + "/" + value);
    assertEquals(literal, reader.read().dataDirectory());
    assertEquals(1, reader.warnings().size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void readsFilesFromWindows(String charset) throws Exception {
    String text = "\uFEFFregion=eu-west-1\r\nport=\\\r\n  1\r\n";
    var configuration = reader(text, Charset.forName(charset)).read();
    assertEquals("eu-west-1", configuration.region());
    assertEquals(1, configuration.port());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "data =_a_b",
        "data = a_b_",
        "data_=_'a_b'_# c",
        "__data = a_b_# c",
        "data _= a_b"
      })
  void noBreakSpacesFromAWebPageSeparateLikeSpaces(String line) throws Exception {
    assertEquals(
        "a\u00A0b", text(line.replace('_', '\u00A0')), "only the one within the value remains");
  }

  private String text(String line) throws Exception {
    Path file = Files.writeString(directory.resolve("conf"), line);
    return Objects.requireNonNull(ConfigurationFile.read(file).get("data"), "no key data").text();
  }

  @Test
  void namesTheLineOfUndecodableBytes() throws Exception {
    ConfigurationReader reader = reader("port=1\n# Größe\n", StandardCharsets.ISO_8859_1);
    String message = assertThrows(ConfigurationException.class, reader::read).getMessage();
    assertTrue(message.contains("line 2") && message.contains("UTF-8"), message);
  }

  @Test
  void readsWhatPropertiesStores() throws Exception {
    Random random = new Random(Long.getLong("partita.seed", 1));
    String alphabet = "abu0 \\:=#!/é~";
    Path file = directory.resolve("conf");
    for (int round = 0; round < 500; round++) {
      String value =
          random
              .ints(random.nextInt(12), 0, alphabet.length())
              .mapToObj(at -> alphabet.substring(at, at + 1))
              .collect(Collectors.joining());
      Properties properties = new Properties();
      properties.putAll(Map.of("data", value, "port", "1"));
      StringWriter text = new StringWriter();
      properties.store(text, null);
      Map<String, FileValue> read =
          ConfigurationFile.read(Files.writeString(file, text.toString()));
      assertEquals(value.strip(), Objects.requireNonNull(read.get("data")).text(), text::toString);
      assertEquals("1", Objects.requireNonNull(read.get("port")).text(), text::toString);
    }
  }
}
