package dev.partita.conformance.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsCredentials;

/** The responses of STS, byte for byte, in each mode of access control. */
class TokenServiceTest {
  private static final String NAMESPACE = " xmlns=\"https://sts.amazonaws.com/doc/2011-06-15/\">";
  private static final String ROOT =
      "200 <GetCallerIdentityResponse"
          + NAMESPACE
          + "<GetCallerIdentityResult><Arn>arn:aws:iam::000000000000:root</Arn>"
          + "<UserId>000000000000</UserId><Account>000000000000</Account></GetCallerIdentityResult>"
          + "<ResponseMetadata><RequestId/></ResponseMetadata></GetCallerIdentityResponse>";

  @Test
  void theRootUserGetsTheSameResponsesInEveryMode() {
    try (ClosedServer server = ClosedServer.start()) {
      AwsCredentials root = server.administrator();
      for (String mode : List.of("required", "warn", "open")) {
        server.iam("set-mode", Map.of("Mode", mode));
        assertEquals(ROOT, send(call(server, "GetCallerIdentity").signed(root, "sts")), mode);
        assertEquals(unknown("a&lt;b"), send(call(server, "a%3Cb").signed(root, "sts")), mode);
        Call unversioned = Call.form(server.endpoint(), "Action=GetCallerIdentity");
        assertEquals(
            unknown("GetCallerIdentity")
                .replace("version 2011-06-15", "version NO_VERSION_SPECIFIED"),
            send(unversioned.signed(root, "sts")),
            mode);
        Call misdated = Call.form(server.endpoint(), "Action=AssumeRole&Version=2011-06-16");
        assertEquals(
            unknown("AssumeRole").replace("version 2011-06-15", "version 2011-06-16"),
            send(misdated.signed(root, "sts")),
            mode);
        // The service of a form that cannot be decoded is unknown, so its namespace may vary.
        for (String malformed : List.of("GetCallerIdentity&a=%", "GetCallerIdentity&Action=a")) {
          assertEquals(
              error("InvalidParameterValue", "The request is malformed.").replace(NAMESPACE, ">"),
              send(call(server, malformed).signed(root, "sts"))
                  .replaceFirst(" xmlns=\"[^\"]*\"", ""),
              mode);
        }
      }
    }
  }

  @Test
  void anUnverifiedCallerIsTheAccountAndGetsNoCredentials() {
    try (ClosedServer server = ClosedServer.start()) {
      for (String mode : List.of("warn", "open")) {
        server.iam("set-mode", Map.of("Mode", mode));
        assertEquals(ROOT, send(call(server, "GetCallerIdentity")), mode);
        assertEquals(ROOT, send(call(server, "GetCallerIdentity&SignatureVersion=2")), mode);
        for (String action : List.of("GetSessionToken", "AssumeRole")) {
          assertEquals(unknown(action), send(call(server, action)), mode);
        }
      }
    }
  }

  private static Call call(ClosedServer server, String action) {
    return Call.form(server.endpoint(), "Version=2011-06-15&Action=" + action);
  }

  private static String send(Call call) {
    HttpResponse<String> response = call.send();
    return response.statusCode()
        + " "
        + response.body().replaceFirst("<RequestId>[^<]+</RequestId>", "<RequestId/>");
  }

  private static String unknown(String action) {
    return error("InvalidAction", "Could not find operation " + action + " for version 2011-06-15");
  }

  private static String error(String code, String message) {
    return "400 <ErrorResponse"
        + NAMESPACE
        + "<Error><Type>Sender</Type><Code>%s</Code><Message>%s</Message></Error>"
            .formatted(code, message)
        + "<RequestId/></ErrorResponse>";
  }
}
