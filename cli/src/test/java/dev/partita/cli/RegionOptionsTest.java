package dev.partita.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.server.NodeConfiguration;
import dev.partita.server.region.LinkSettings;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegionOptionsTest {
  private static NodeConfiguration read(String options, Map<String, String> environment)
      throws ConfigurationException {
    StartArguments arguments = StartArguments.parse(List.of(options.split(" ", -1)));
    return new ConfigurationReader(
            arguments.settings(), environment, Optional.empty(), Duration.ZERO)
        .read();
  }

  private static NodeConfiguration read(String options) throws ConfigurationException {
    return read(options, Map.of());
  }

  @Test
  void theHomeRegionIsTheChosenOneOrTheDefaultOrTheFirst() throws Exception {
    assertNull(read("--region eu-west-1").regions());
    assertEquals("b", read("--memory 1G --regions a,us-east-1,b --region b").region());
    assertEquals("us-east-1", read("--memory 1G --regions a,us-east-1,b").region());
    assertEquals("a", read("--memory 1G --regions a,b").region());
  }

  @Test
  void aRegionMayHaveSeveralAddresses() throws Exception {
    LinkSettings links =
        read("--host 0.0.0.0 --auth open --links b=one,b=[::1]:9,a=two:1 --link-certificates c")
            .regions()
            .links();
    assertEquals(InetSocketAddress.createUnresolved("0.0.0.0", 8200), links.listen());
    assertEquals(List.of("a", "b"), links.regions());
    assertEquals(
        List.of(
            InetSocketAddress.createUnresolved("one", 8200),
            InetSocketAddress.createUnresolved("::1", 9),
            InetSocketAddress.createUnresolved("two", 1)),
        links.addresses().stream().map(LinkSettings.Address::address).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          --regions a,a | names a region twice
          --regions a,../b | '../b' is not a region name
          --regions a,,b | '' is not a region name
          --regions a,b,c,d,e,f,g,h,i | at most 8
          --regions a,b --region c | must include the home region, which is c
          --regions a,b,c --memory 256M | 3 regions need memory of at least 384M
          --regions a,b --dax | regions and dax exclude each other
          --regions a,b --links c=h --link-certificates d | regions and links exclude each other
          --links c=h | --links needs --link-certificates
          --link-listen h:1 | --link-listen needs --links
          --links h:1 --link-certificates d | 'h:1' is not region=host:port
          --links c=h:65536 --link-certificates d | not 1 to 65535
          --links us-east-1=h --link-certificates d | names this server's own region
          --links a=h,b=h --link-certificates d | has an address twice
          """)
  void mistakesAreNamed(String options, String error) {
    List<String> errors = assertThrows(ConfigurationException.class, () -> read(options)).errors();
    assertTrue(errors.stream().anyMatch(line -> line.contains(error)), errors::toString);
  }

  @Test
  void aClusterIsOneRegion() {
    Map<String, String> cluster =
        Map.of("PARTITA_CLUSTER", "c", "PARTITA_NODE", "n", "PARTITA_NODES", "n=127.0.0.1:7000");
    assertEquals(
        List.of("regions and cluster exclude each other: run a cluster per region, with links"),
        assertThrows(ConfigurationException.class, () -> read("--memory 1G --regions a,b", cluster))
            .errors());
  }

  @Test
  void anyAddressIsParsedOrRefusedWithItsText() {
    Random random = new Random(Long.getLong("partita.seed", 1));
    String alphabet = "ab=:[]09.- /";
    for (int round = 0; round < 5_000; round++) {
      StringBuilder text = new StringBuilder();
      random
          .ints(random.nextInt(9), 0, alphabet.length())
          .forEach(at -> text.append(alphabet.charAt(at)));
      try {
        InetSocketAddress address = LinkSettings.parseAddress(text.toString());
        assertTrue(text.toString().contains(address.getHostString()) && address.getPort() > 0);
      } catch (IllegalArgumentException refused) {
        assertTrue(refused.getMessage().startsWith("'" + text + "'"), refused.getMessage());
      }
    }
  }
}
