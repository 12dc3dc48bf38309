package dev.partita.client;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Function;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/** Takes keys from a provider of the AWS SDK. */
final class SdkCredentials {
  private SdkCredentials() {}

  /**
   * Keys that the provider renews.
   *
   * @param explanation the message for a failure of the provider
   */
  static Credentials renewing(
      AwsCredentialsProvider provider, Function<RuntimeException, String> explanation)
      throws IOException {
    try {
      Credentials first = resolve(provider, explanation);
      return new Credentials(
          first.accessKeyId(),
          first.secretAccessKey(),
          first.sessionToken(),
          Optional.of(() -> resolve(provider, explanation)));
    } catch (UncheckedIOException failed) {
      throw new IOException(failed.getMessage(), failed);
    }
  }

  private static Credentials resolve(
      AwsCredentialsProvider provider, Function<RuntimeException, String> explanation) {
    try {
      AwsCredentials keys = provider.resolveCredentials();
      return new Credentials(
          keys.accessKeyId(),
          keys.secretAccessKey(),
          keys instanceof AwsSessionCredentials session
              ? Optional.of(session.sessionToken())
              : Optional.empty());
    } catch (RuntimeException failed) {
      throw new UncheckedIOException(explanation.apply(failed), new IOException(failed));
    }
  }
}
