package dev.partita.junit;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Implements {@link PartitaTest}. It uses only API that JUnit 5 and 6 share. */
final class PartitaExtension implements BeforeEachCallback, AfterEachCallback, ParameterResolver {
  private static final Namespace NAMESPACE = Namespace.create(PartitaExtension.class);
  private static final ChildServer SERVER = new ChildServer(ServerCommand::create);

  /** What a running test holds. */
  private record Session(Partita partita, List<AutoCloseable> clients) {}

  @Override
  public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
    PartitaTest test = annotation(context);
    List<String> options = new ArrayList<>(List.of(test.options()));
    if (!test.init().isEmpty()) {
      options.addAll(List.of("--init", test.init()));
    }
    Partita partita = new Partita(SERVER.restart(options));
    context.getStore(NAMESPACE).put(Session.class, new Session(partita, new ArrayList<>()));
  }

  private static PartitaTest annotation(ExtensionContext context) {
    Optional<PartitaTest> found =
        AnnotationSupport.findAnnotation(context.getElement(), PartitaTest.class);
    return found.orElseGet(() -> annotation(context.getParent().orElseThrow()));
  }

  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    Session session = context.getStore(NAMESPACE).remove(Session.class, Session.class);
    if (session != null) {
      for (AutoCloseable client : session.clients()) {
        client.close();
      }
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == Partita.class
        || type == TestControls.class
        // By name, because the SDK is optional.
        || type.getName().equals(SdkClients.DYNAMODB)
        || type.getName().equals(SdkClients.STREAMS);
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    Session session = context.getStore(NAMESPACE).get(Session.class, Session.class);
    if (session == null) {
      throw new ParameterResolutionException(
          "Each test gets a new database, so "
              + type.getSimpleName()
              + " is available only in test, @BeforeEach and @AfterEach methods");
    }
    if (type == Partita.class) {
      return session.partita();
    }
    if (type == TestControls.class) {
      return session.partita().controls();
    }
    AutoCloseable client = SdkClients.create(type, session.partita().endpoint());
    session.clients().add(client);
    return client;
  }
}
