package dev.partita.conformance;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.IntPredicate;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.core.exception.SdkServiceException;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.retries.StandardRetryStrategy;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/** Creates clients of the AWS SDK. */
public final class SdkClients {
  private static final int UNAVAILABLE = 503;
  private static final int ATTEMPTS_MAX = 100;
  private static final Duration PAUSE = Duration.ofMillis(100);

  private SdkClients() {}

  /** A client without retries, so that no error is hidden. */
  public static DynamoDbClient of(URI address) {
    return of(address, "us-east-1");
  }

  /**
   * A client that repeats requests while the cluster elects a leader, which on a busy machine can
   * happen at any time. Status 503 means that nothing was carried out.
   */
  static DynamoDbClient ofCluster(URI address) {
    return retrying(address, status -> status == UNAVAILABLE);
  }

  private static DynamoDbClient retrying(URI address, IntPredicate isRetried) {
    return configured(DynamoDbClient.builder(), address, "us-east-1")
        .overrideConfiguration(configuration ->
            configuration.retryStrategy(
                StandardRetryStrategy.builder()
                    .useClientDefaults(false)
                    .retryOnException(failed ->
                        failed instanceof SdkServiceException answer
                            && isRetried.test(answer.statusCode()))
                    .maxAttempts(ATTEMPTS_MAX)
                    .circuitBreakerEnabled(false)
                    .backoffStrategy(BackoffStrategy.fixedDelay(PAUSE))
                    .build()))
        .build();
  }

  /** A client for idempotent requests, which it repeats after any error of the server. */
  public static DynamoDbClient retrying(URI address) {
    return retrying(address, status -> status >= 500);
  }

  /** A client without retries that signs with a key. */
  public static DynamoDbClient of(URI address, AwsCredentials key) {
    return configured(DynamoDbClient.builder(), address, "us-east-1")
        .credentialsProvider(StaticCredentialsProvider.create(key))
        .build();
  }

  static DynamoDbClient of(URI address, String region) {
    return configured(DynamoDbClient.builder(), address, region).build();
  }

  /** A client of DynamoDB Streams without retries. */
  public static DynamoDbStreamsClient streams(URI address) {
    return configured(DynamoDbStreamsClient.builder(), address, "us-east-1").build();
  }

  /** The same, with the credentials of another client. */
  static DynamoDbStreamsClient streams(URI address, DynamoDbClient other) {
    return configured(DynamoDbStreamsClient.builder(), address, "us-east-1")
        .credentialsProvider(other.serviceClientConfiguration().credentialsProvider())
        .build();
  }

  /** A client of Amazon CloudWatch without retries. */
  static CloudWatchClient cloudWatch(URI address) {
    return configured(CloudWatchClient.builder(), address, "us-east-1").build();
  }

  /** A client with the retries and limits of time that an SDK has by itself. */
  static DynamoDbClient asShipped(URI address, ExecutionInterceptor... interceptors) {
    return addressed(DynamoDbClient.builder(), address, "us-east-1")
        .httpClientBuilder(Apache5HttpClient.builder())
        .overrideConfiguration(settings -> settings.executionInterceptors(List.of(interceptors)))
        .build();
  }

  /** Like the method above, over TLS. */
  static DynamoDbClient asShipped(URI address, TrustManagerFactory trust) {
    return addressed(DynamoDbClient.builder(), address, "us-east-1")
        .httpClientBuilder(
            Apache5HttpClient.builder().tlsTrustManagersProvider(trust::getTrustManagers))
        .build();
  }

  /** A client without retries that signs with a key, and renews its TLS connections often. */
  public static <B extends AwsSyncClientBuilder<B, C> & AwsClientBuilder<B, C>, C> C secured(
      B builder, URI address, AwsCredentials key, TrustManagerFactory trust) {
    return configured(builder, address, "us-east-1")
        .credentialsProvider(StaticCredentialsProvider.create(key))
        .httpClientBuilder(
            patient()
                .connectionTimeToLive(Duration.ofSeconds(10))
                .tlsTrustManagersProvider(trust::getTrustManagers))
        .build();
  }

  private static Apache5HttpClient.Builder patient() {
    return Apache5HttpClient.builder()
        .maxConnections(64)
        .socketTimeout(Patience.MAX)
        .connectionTimeout(Patience.MAX);
  }

  private static <B extends AwsSyncClientBuilder<B, C> & AwsClientBuilder<B, C>, C> B addressed(
      B builder, URI address, String region) {
    return builder
        .endpointOverride(address)
        .region(Region.of(region))
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("key", "secret")));
  }

  private static <B extends AwsSyncClientBuilder<B, C> & AwsClientBuilder<B, C>, C> B configured(
      B builder, URI address, String region) {
    return addressed(builder, address, region)
        .httpClientBuilder(patient())
        .overrideConfiguration(
            configuration -> configuration.retryStrategy(DefaultRetryStrategy.doNotRetry()));
  }
}
