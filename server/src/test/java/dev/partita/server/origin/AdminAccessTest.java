package dev.partita.server.origin;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.partita.http.HttpRequest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AdminAccessTest {
  private static final String HOST = "localhost:8000";
  private static final String OWN = "http://" + HOST;
  private static final String RESET = "test-controls/reset";

  private static @Nullable String refusal(String path, String host, String origin, String site) {
    Map<String, String> headers =
        Map.of("Host", host, "Origin", origin, "Sec-Fetch-Site", site, "X-Partita-Admin", "true");
    return new AdminAccess("127.0.0.1", new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
        .refusal(
            HttpRequest.of("POST", "/_partita/" + path, headers, new byte[0], "127.0.0.1", "ID"));
  }

  @Test
  void theConsoleMaySetTestControlsAndClearRequests() {
    assertNull(refusal("requests/clear", HOST, OWN, "same-origin"));
    assertNull(refusal(RESET, HOST, OWN, "same-origin"));
    for (String path : List.of("iam/set-mode", "cluster/remove", "test-controls-x")) {
      assertNotNull(refusal(path, HOST, OWN, "same-origin"), path);
    }
  }

  @Test
  void otherPagesMayNotSetTestControls() {
    for (String origin : List.of("http://localhost:3000", "https://" + HOST, "null", OWN + "0")) {
      assertNotNull(refusal(RESET, HOST, origin, "same-origin"), origin);
    }
    assertNotNull(refusal(RESET, HOST, OWN, "same-site"));
    assertNotNull(refusal(RESET, "rebound.example", "http://rebound.example", "same-origin"));
  }
}
