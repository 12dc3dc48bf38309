package dev.partita.cli.functions;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the endpoints of DynamoDB and its Streams on AWS in the values of variables.
 *
 * <p>Source: the endpoint rules and the public partitions of botocore.
 */
final class AwsEndpoints {
  private static final Pattern ENDPOINT =
      Pattern.compile(
          "(?i)(?<scheme>https?://)?(?<![\\w.-])([\\w.-]*[.-])?(dynamodb|ddb)(-fips)?\\."
              // A region, or a placeholder that the code fills in; but not s3-us-west-2.
              + "([a-z]+-[a-z-]+\\d+|region|[$#%{<][^./\\s]*)(\\.vpce)?\\."
              + "((amazonaws|api\\.amazonwebservices)\\.(com\\.cn|com|eu)|api\\.aws)"
              + "\\b\\.?(:\\d+)?");

  private AwsEndpoints() {}

  static boolean occursIn(String value) {
    return ENDPOINT.matcher(value).find();
  }

  /** Replaces each URL with that of the server, and each bare host with its host and port. */
  static Map<String, String> redirect(Map<String, String> variables, URI server) {
    String host = server.getRawAuthority();
    String url = server.getScheme() + "://" + host;
    Map<String, String> redirected = new LinkedHashMap<>(variables);
    redirected.replaceAll((_, value) ->
        ENDPOINT
            .matcher(value)
            .replaceAll(
                found -> Matcher.quoteReplacement(found.group("scheme") == null ? host : url)));
    return redirected;
  }
}
