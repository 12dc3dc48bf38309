package dev.partita.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.access.identity.AuthMode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a starting server says about who can use it. */
class AccessOptionsTest {
  private static String greeting(String address, AuthMode mode) {
    StringWriter text = new StringWriter();
    AccessOptions.greet(
        new PrintWriter(text),
        new FakeNode(new InetSocketAddress(InetAddress.ofLiteral(address), 8000), mode, () -> {}));
    return text.toString();
  }

  @Test
  void warnsUnlessTheServerIsClosedOrOnLoopback() {
    for (AuthMode mode : List.of(AuthMode.OPEN, AuthMode.WARN)) {
      String warning = greeting("0.0.0.0", mode);
      assertTrue(warning.contains("WARNING") && warning.contains("partita start --auth required"));
      assertFalse(greeting("127.0.0.1", mode).contains("WARNING"));
    }
    assertFalse(greeting("0.0.0.0", AuthMode.REQUIRED).contains("WARNING"));
  }
}
