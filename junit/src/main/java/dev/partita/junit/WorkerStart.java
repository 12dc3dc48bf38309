package dev.partita.junit;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;

/**
 * Redirects clients before a {@link PartitaWorker} class is initialized. It is separate from {@link
 * PartitaExtension} because it needs JUnit 5.9.
 */
final class WorkerStart implements BeforeAllCallback, TestInstancePreConstructCallback {
  @Override
  public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
    PartitaExtension.resetWorker(context);
  }

  /** A single instance for all tests is constructed before {@link #beforeAll}. */
  @Override
  public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context)
      throws IOException, InterruptedException {
    if (context.getTestInstanceLifecycle().equals(Optional.of(Lifecycle.PER_CLASS))) {
      PartitaExtension.resetWorker(context);
    }
  }
}
