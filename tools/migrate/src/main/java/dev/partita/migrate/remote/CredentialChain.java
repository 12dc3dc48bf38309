package dev.partita.migrate.remote;

import dev.partita.client.AwsProfile;
import dev.partita.client.Credentials;
import dev.partita.client.Endpoint;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides when to use the SDK's default credential chain. */
public final class CredentialChain {
  private static final List<String> VARIABLES =
      List.of(
          "AWS_WEB_IDENTITY_TOKEN_FILE",
          "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI",
          "AWS_CONTAINER_CREDENTIALS_FULL_URI");

  private CredentialChain() {}

  /**
   * Adds the chain's keys to an endpoint without keys, if AWS serves it or a variable names a
   * source of keys. Otherwise the chain would ask the instance metadata service for a local server.
   */
  public static Endpoint complete(Endpoint endpoint, Map<String, String> environment)
      throws IOException {
    if (endpoint.credentials().isPresent()
        || !(AwsHosts.isAws(endpoint.address())
            || VARIABLES.stream().anyMatch(environment::containsKey))) {
      return endpoint;
    }
    Credentials keys = AwsProfile.defaultChain(endpoint.region());
    return new Endpoint(endpoint.address(), endpoint.region(), Optional.of(keys), endpoint.trust());
  }
}
