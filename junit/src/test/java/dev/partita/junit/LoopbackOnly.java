package dev.partita.junit;

import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;

/** Keeps a client with default settings from calling AWS if the code under test is broken. */
final class LoopbackOnly implements ExecutionInterceptor {
  static <B extends AwsClientBuilder<B, C>, C> C build(B builder) {
    return builder
        .overrideConfiguration(c -> c.addExecutionInterceptor(new LoopbackOnly()))
        .build();
  }

  @Override
  public void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes unused) {
    if (!context.httpRequest().host().equals("127.0.0.1")) {
      throw new AssertionError("the client would call " + context.httpRequest().host());
    }
  }
}
