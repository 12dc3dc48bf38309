package dev.partita.triggers;

import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps the code that handles a local stream from writing to AWS. */
final class SdkEndpoint {
  private SdkEndpoint() {}

  /**
   * Points the SDK of a new process at a server, unless its variables name one.
   *
   * @param dynamoDb null to leave the SDK alone
   */
  static void setDefault(Map<String, String> environment, @Nullable URI dynamoDb) {
    if (dynamoDb != null && environment.getOrDefault("AWS_ENDPOINT_URL", "").isEmpty()) {
      environment.putIfAbsent("AWS_ENDPOINT_URL_DYNAMODB", dynamoDb.toString());
    }
  }
}
