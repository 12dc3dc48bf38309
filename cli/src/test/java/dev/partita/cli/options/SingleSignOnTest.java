package dev.partita.cli.options;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A profile with single sign-on. The SDK finds its token through HOME, so this needs a process. */
class SingleSignOnTest {
  @TempDir Path home;

  private String export(String address) throws Exception {
    ProcessBuilder command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            "dev.partita.cli.PartitaCommand",
            "export",
            "Orders",
            home.resolve("items.jsonl").toString(),
            "--profile=sso",
            "--endpoint=" + address);
    command.environment().clear();
    command
        .environment()
        .putAll(
            Map.of(
                "HOME",
                home.toString(),
                "AWS_ENDPOINT_URL",
                address,
                "AWS_EC2_METADATA_DISABLED",
                "true"));
    return new String(
        command.redirectErrorStream(true).start().getInputStream().readAllBytes(), UTF_8);
  }

  /** Serves the portal, and refuses other requests with their signature. */
  private static HttpServer portal() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            boolean isPortal =
                "token".equals(exchange.getRequestHeaders().getFirst("x-amz-sso_bearer_token"));
            String body =
                isPortal
                    ? "{'roleCredentials':{'accessKeyId':'FROMPORTAL','secretAccessKey':'fake',"
                        + "'sessionToken':'t','expiration':9999999999999}}"
                    : "{'__type':'Echo','message':'"
                        + exchange.getRequestHeaders().getFirst("Authorization")
                        + "'}";
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(isPortal ? 200 : 400, 0);
            exchange.getResponseBody().write(body.replace('\'', '"').getBytes(UTF_8));
          }
        });
    server.start();
    return server;
  }

  @Test
  void signsWithTheKeysOfAwsLogin() throws Exception {
    HttpServer portal = portal();
    try {
      String address = "http://127.0.0.1:" + portal.getAddress().getPort();
      String session = "arn:aws:iam::000000000000:user/reader";
      Path cache = Files.createDirectories(home.resolve(".aws/login/cache"));
      Files.writeString(home.resolve(".aws/config"), "[profile sso]\nlogin_session = " + session);
      String signedOut = export(address);
      assertTrue(signedOut.contains("run aws login --profile sso"), signedOut);
      byte[] name = MessageDigest.getInstance("SHA-256").digest(session.getBytes(UTF_8));
      Files.writeString(
          cache.resolve(HexFormat.of().formatHex(name) + ".json"),
          """
          {"accessToken":{"accessKeyId":"FROMLOGIN","secretAccessKey":"fake","sessionToken":"t",
          "accountId":"000000000000","expiresAt":"2200-01-01T00:00:00Z"},"tokenType":"aws_sigv4",
          "clientId":"client","refreshToken":"fake","dpopKey":"fake"}
          """);
      String signedIn = export(address);
      assertTrue(signedIn.contains("Credential=FROMLOGIN/"), signedIn);
    } finally {
      portal.stop(0);
    }
  }

  @Test
  void signsWithTheKeysOfTheSession() throws Exception {
    HttpServer portal = portal();
    try {
      String address = "http://127.0.0.1:" + portal.getAddress().getPort();
      Path cache = Files.createDirectories(home.resolve(".aws/sso/cache"));
      Files.writeString(
          home.resolve(".aws/config"),
          """
          [profile sso]
          sso_session = team
          sso_account_id = 000000000000
          sso_role_name = reader
          [sso-session team]
          sso_start_url = %s
          sso_region = us-east-1
          """
              .formatted(address));
      String signedOut = export(address);
      assertTrue(signedOut.contains("run aws sso login --profile sso"), signedOut);
      byte[] session = MessageDigest.getInstance("SHA-1").digest("team".getBytes(UTF_8));
      Files.writeString(
          cache.resolve(HexFormat.of().formatHex(session) + ".json"),
          "{\"accessToken\":\"token\",\"expiresAt\":\"2999-01-01T00:00:00Z\"}");
      String signedIn = export(address);
      assertTrue(signedIn.contains("Credential=FROMPORTAL/"), signedIn);
    } finally {
      portal.stop(0);
    }
  }
}
