package dev.partita.conformance.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.partita.conformance.Patience;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/** Sessions of a role on a server with access control, each with a policy of its own. */
public final class RoleSessions {
  private static final String IAM = "arn:aws:iam::000000000000:";

  private final URI endpoint;
  private final AwsCredentials administrator;
  private final AwsCredentials user;

  /** Creates the role, and a user who may assume it. */
  public RoleSessions(URI endpoint, Path credentialsFile) {
    this.endpoint = endpoint;
    Patience.await("the administrator's key", () -> Files.exists(credentialsFile));
    this.administrator = ClosedServer.read(credentialsFile);
    String trust =
        "{'Statement':{'Effect':'Allow','Action':'sts:AssumeRole','Principal':{'AWS':'%suser/u'}}}"
            .formatted(IAM);
    iam("create-user", Map.of("UserName", "u"));
    iam("create-role", Map.of("RoleName", "r", "TrustPolicy", trust.replace('\'', '"')));
    iam("put-policy", Map.of("PolicyName", "p", "Document", ClosedServer.ALL_TABLES));
    iam("attach-policy", Map.of("PolicyName", "p", "RoleName", "r"));
    String key = iam("create-key", Map.of("UserName", "u"));
    this.user =
        AwsBasicCredentials.create(member(key, "AccessKeyId"), member(key, "SecretAccessKey"));
  }

  private String iam(String command, Map<String, String> members) {
    String json = new ObjectMapper().valueToTree(members).toString();
    return send(Call.admin(endpoint, "iam/" + command, json).signed(administrator, "partita"));
  }

  /** Starts a session, and describes these tables with it. */
  public void describe(List<String> tables) {
    String form =
        "Version=2011-06-15&Action=AssumeRole&RoleSessionName=job&RoleArn=%srole/r&Policy=%s"
            .formatted(IAM, URLEncoder.encode(ClosedServer.ALL_TABLES, StandardCharsets.UTF_8));
    String issued = send(Call.form(endpoint, form).signed(user, "sts"));
    AwsCredentials session =
        AwsSessionCredentials.create(
            member(issued, "AccessKeyId"),
            member(issued, "SecretAccessKey"),
            member(issued, "SessionToken"));
    for (String table : tables) {
      String body = "{\"TableName\":\"" + table + "\"}";
      send(Call.dynamoDb(endpoint, "DescribeTable", body).signed(session, "dynamodb"));
    }
  }

  private static String send(Call call) {
    HttpResponse<String> response = call.send();
    assertEquals(200, response.statusCode(), response::body);
    return response.body();
  }

  /** A text in JSON or XML. */
  private static String member(String body, String name) {
    Matcher found = Pattern.compile(name + "(?:>|\" : \")([^<\"]+)").matcher(body);
    assertTrue(found.find(), body);
    return found.group(1);
  }
}
