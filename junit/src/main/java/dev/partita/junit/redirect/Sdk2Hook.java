package dev.partita.junit.redirect;

import dev.partita.junit.redirect.Redirection.Route;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.signer.AwsSignerExecutionAttribute;
import software.amazon.awssdk.awscore.AwsRequest;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.ClientEndpointProvider;
import software.amazon.awssdk.core.SdkRequest;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.interceptor.SdkExecutionAttribute;
import software.amazon.awssdk.core.interceptor.SdkInternalExecutionAttribute;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.IdentityProviders;

/**
 * The hook in the AWS SDK for Java 2. It also replaces the client's credentials, so that no
 * profile, role or real key is used.
 *
 * <p>It runs with any version of the SDK. Using what an old version lacks throws a LinkageError.
 * Should a future version ignore the redirection, {@link #beforeTransmission} refuses the request.
 */
@SuppressWarnings("deprecation") // Old versions have only these attributes.
public final class Sdk2Hook implements ExecutionInterceptor {
  private static final String PACKAGE = "software.amazon.awssdk.services.dynamodb.";
  private static final ExecutionAttribute<Route> ROUTE =
      // The SDK refuses a name twice, and another class loader may have a copy of this class.
      new ExecutionAttribute<>("PartitaRoute" + System.identityHashCode(Sdk2Hook.class));

  private final Redirection redirection = new Redirection();

  /** Called by the SDK. */
  public Sdk2Hook() {}

  @Override
  public void beforeExecution(Context.BeforeExecution context, ExecutionAttributes attributes) {
    if (!appliesTo(context.request())) {
      return;
    }
    try {
      // Since 2.28.
      ClientEndpointProvider provider =
          attributes.getAttribute(SdkInternalExecutionAttribute.CLIENT_ENDPOINT_PROVIDER);
      if (provider != null) {
        decide(
            context.request(),
            provider.isEndpointOverridden() ? provider.clientEndpoint() : null,
            attributes);
      }
    } catch (LinkageError old) {
      URI target;
      try {
        target = attributes.getAttribute(SdkExecutionAttribute.CLIENT_ENDPOINT);
      } catch (LinkageError older) {
        // modifyHttpRequest decides.
        return;
      }
      decide(context.request(), target, attributes);
    }
  }

  private static boolean appliesTo(SdkRequest request) {
    return !Redirection.isOff() && request.getClass().getName().startsWith(PACKAGE);
  }

  private void decide(SdkRequest request, @Nullable URI target, ExecutionAttributes attributes) {
    Route route = redirection.route(target);
    attributes.putAttribute(ROUTE, route);
    if (route != Route.DIRECT) {
      Redirection.count(request.getClass().getSimpleName());
    }
    if (route == Route.WORKER) {
      try {
        Identities.replace(attributes);
      } catch (LinkageError old) {
        // modifyRequest suffices.
      }
    }
  }

  @Override
  public SdkRequest modifyRequest(Context.ModifyRequest context, ExecutionAttributes attributes) {
    if (attributes.getAttribute(ROUTE) != Route.WORKER) {
      return context.request();
    }
    AwsRequest request = (AwsRequest) context.request();
    AwsRequestOverrideConfiguration configuration =
        request
            .overrideConfiguration()
            .map(AwsRequestOverrideConfiguration::toBuilder)
            .orElseGet(AwsRequestOverrideConfiguration::builder)
            .credentialsProvider(credentials())
            .build();
    return request.toBuilder().overrideConfiguration(configuration).build();
  }

  private static AwsCredentialsProvider credentials() {
    return StaticCredentialsProvider.create(
        AwsBasicCredentials.create(Redirection.ACCOUNT, "partita"));
  }

  @Override
  public SdkHttpRequest modifyHttpRequest(
      Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
    if (attributes.getAttribute(ROUTE) == null && appliesTo(context.request())) {
      // Early versions reveal the endpoint only now, too late to replace the credentials.
      decide(context.request(), context.httpRequest().getUri(), attributes);
    }
    Route route = attributes.getAttribute(ROUTE);
    if (route == null
        || route == Route.DIRECT
        || (route == Route.BY_KEY && Redirection.selectsAccount(key(attributes)))) {
      return context.httpRequest();
    }
    try {
      // Endpoint rules would overwrite the URL. 2.21 fails if this is set before modifyRequest.
      attributes.putAttribute(SdkInternalExecutionAttribute.IS_DISCOVERED_ENDPOINT, true);
    } catch (LinkageError old) {
      // There are no rules before 2.18.
    }
    URI worker = Redirection.endpoint();
    return context.httpRequest().toBuilder()
        .protocol(worker.getScheme())
        .host(worker.getHost())
        .port(worker.getPort())
        .encodedPath(worker.getPath())
        .build();
  }

  /** New versions resolve the credentials after the interceptors. */
  private static @Nullable String key(ExecutionAttributes attributes) {
    AwsCredentials resolved = attributes.getAttribute(AwsSignerExecutionAttribute.AWS_CREDENTIALS);
    try {
      return resolved != null ? resolved.accessKeyId() : Identities.key(attributes);
    } catch (LinkageError old) {
      return null;
    }
  }

  @Override
  public void beforeTransmission(
      Context.BeforeTransmission context, ExecutionAttributes attributes) {
    Route route = attributes.getAttribute(ROUTE);
    if (route != null && route != Route.DIRECT) {
      Redirection.check(context.httpRequest().host(), context.httpRequest().port());
    } else if (context.request().getClass().getName().startsWith(PACKAGE)) {
      Redirection.checkNotForAws(context.httpRequest().getUri());
    }
  }

  /** A class of its own, because it cannot even be loaded with old versions. */
  private static final class Identities {
    private Identities() {}

    /** Some versions choose the credentials before they call modifyRequest. */
    static void replace(ExecutionAttributes attributes) {
      attributes.putAttribute(
          SdkInternalExecutionAttribute.IDENTITY_PROVIDERS,
          IdentityProviders.builder().putIdentityProvider(credentials()).build());
    }

    static String key(ExecutionAttributes attributes) {
      return attributes
          .getAttribute(SdkInternalExecutionAttribute.IDENTITY_PROVIDERS)
          .identityProvider(AwsCredentialsIdentity.class)
          .resolveIdentity()
          .join()
          .accessKeyId();
    }
  }
}
